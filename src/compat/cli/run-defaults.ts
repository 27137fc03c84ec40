/** The defaults of `run`, `compare` and `sweep` for scenario files of 0.1.0. */

import type { Model } from "../../model/model.ts";
import type { SamplingMethod } from "../../runner/method.ts";
import {
  hasLegacyPrecisionTargets,
  legacyDefaultRunOptions,
  PRECISION_FROM_SCENARIO,
} from "../api/run-defaults.ts";

interface SizeOptions {
  readonly method?: SamplingMethod;
  readonly replications?: number;
  readonly precision?: number;
}

/**
 * Fills in the default run options of release 0.1.0. `models` are the scenarios that will share these
 * options, as in a comparison. The first of these that is present decides how long to run:
 * 1. `replications` or `precision` in `options`
 * 2. the precision targets of the scenarios' services
 * 3. the largest `replications` in the scenario files
 */
export function withLegacyRunDefaults<Options extends SizeOptions>(
  options: Options,
  models: readonly Model[],
): Options {
  const { method, replications } = legacyDefaultRunOptions(models);
  const hasSize = options.replications !== undefined || options.precision !== undefined;
  const size = hasLegacyPrecisionTargets(models) ? { precision: PRECISION_FROM_SCENARIO } : { replications };
  return { ...options, method: options.method ?? method, ...(!hasSize && size) };
}

/**
 * Fills in the default sweep options of release 0.1.0 from the scenario file. Per-service precision targets
 * are ignored. With `--select`, the file's `replications` is ignored too, so the usual default for `--select`
 * applies.
 */
export function withLegacySweepDefaults<
  Options extends Omit<SizeOptions, "precision"> & {
    readonly select?: boolean;
    readonly precision?: unknown;
  },
>(options: Options, models: readonly Model[]): Options {
  const { method, replications } = legacyDefaultRunOptions(models);
  return {
    ...options,
    method: options.method ?? method,
    replications: options.replications ?? (options.select || options.precision ? undefined : replications),
  };
}
