/**
 * Latin hypercube sampling of uncertain parameters, which are inputs that a scenario gives only as a range.
 * The base model uses their middle values.
 */
import { StateArrays } from "../../kernel/arrays.ts";
import { RandomStreams } from "../../kernel/streams.ts";
import { shuffledIndexes } from "../../statistics/sensitivity/latin-hypercube.ts";
import { PARAMETER_SAMPLE_COUNT } from "../../statistics/uncertainty/parameter-samples.ts";
import { ParameterUncertaintyEstimator } from "../../statistics/uncertainty/parameter-uncertainty.ts";

export interface UncertainParameter {
  /** The path of the parameter in the scenario. */
  readonly name: string;
  /** The range of the parameter, in scenario syntax. */
  readonly range: string;
  /** The middle value of the range, in scenario syntax. */
  readonly middle: string;
}

export interface UncertainParameters {
  readonly inputs: readonly UncertainParameter[];
  /**
   * The source of the scenario, from which a separate model is compiled for each sample of the uncertain
   * parameters.
   */
  readonly written: ReloadableScenario;
}

/** Everything needed to load a scenario again, as plain data. */
export interface ReloadableScenario {
  readonly text: string;
  /** The name of the scenario file, for use in messages. */
  readonly fileName: string;
  /** The default name of the scenario, which applies unless a variant is selected. */
  readonly ownName: string;
  /**
   * Values that override those of the scenario and its variant, keyed by path, such as
   * `clusters.prod.hosts.esx.count`. A null value removes the key, and the key `name` renames the scenario.
   */
  readonly overrides: Readonly<Record<string, unknown>>;
  /**
   * The contents of the files that the scenario refers to, keyed by the file names as written in the
   * scenario.
   */
  readonly files: Readonly<Record<string, string>>;
  readonly variant?: string;
}

/**
 * The lowest quantile level at which an uncertain parameter is sampled: 0.005, the 0.5th percentile. The
 * highest level is `1 - MIN_QUANTILE_LEVEL`.
 */
export const MIN_QUANTILE_LEVEL = 0.5 / PARAMETER_SAMPLE_COUNT;

/**
 * Returns, for each parameter sample (draw of all uncertain parameters), the probability at which to evaluate
 * the quantile function of the parameter `name`. Every percentile occurs exactly once (a Latin hypercube).
 * The order depends only on `seed` and `name`, so variants get the same parameter samples.
 */
export function quantileLevelsOf(seed: string, name: string): Float64Array {
  const streams = new RandomStreams(new StateArrays(), [`unknown|${name}`]);
  streams.reseed(seed, 0);
  return Float64Array.from(
    shuffledIndexes(PARAMETER_SAMPLE_COUNT, () => streams.uniform(0)),
    (stratum) => MIN_QUANTILE_LEVEL + stratum / PARAMETER_SAMPLE_COUNT,
  );
}

/**
 * Returns a `ParameterUncertaintyEstimator`, which computes intervals that include parameter uncertainty. It
 * covers the uncertain parameters of all `models`, as sampled with `seed`.
 */
export function parameterUncertaintyOf(
  seed: string,
  ...models: readonly { readonly unknowns?: Pick<UncertainParameters, "inputs"> }[]
): ParameterUncertaintyEstimator {
  const inputs = models.flatMap(({ unknowns }) => unknowns?.inputs ?? []);
  return new ParameterUncertaintyEstimator(
    new Map(inputs.map(({ name }) => [name, quantileLevelsOf(seed, name)])),
  );
}
