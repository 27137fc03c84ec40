/**
 * Measures how much each parameter affects downtime, for a batch whose scenarios form a grid of parameter
 * values.
 */
import { hasObjective } from "../../model/services.ts";
import type { StoredResult } from "../../runner/stored/read-result.ts";
import { mainEffectVarianceShares } from "../../statistics/sensitivity/main-effects.ts";
import type { ReplicationGroupMeans } from "../../statistics/sensitivity/noisy-output.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { readTableInBatches } from "../../storage/read-table.ts";
import { REPLICATIONS_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import { VaryingInputCollector } from "../study/design-inputs.ts";
import { fullGridParametersOf, type GridParameter } from "../study/grid.ts";
import {
  SENSITIVITY_REPLICATIONS_MIN,
  type SensitivityRow,
  sensitivityRow,
} from "../sweep/conclusions/sensitivity.ts";
import { sweepRandom } from "../sweep/designs/random.ts";
import { replicationGroupOf } from "../sweep/simulation/design-accumulator.ts";

/** The maximum number of services whose sensitivity is measured. */
const SERVICES_MAX = 4;

export interface GridParameterEffects {
  readonly parameters: readonly GridParameter[];
  /**
   * The services that are analyzed. Only services that exist in all designs qualify, and if any of them has
   * an SLO, only the services with an SLO are used.
   */
  readonly services: readonly string[];
  /**
   * The main effect of each parameter on downtime. The list is empty if a design has too few replications.
   */
  readonly sensitivities: readonly SensitivityRow[];
}

export interface GridRun extends Pick<StoredResult, "folder" | "inputs"> {
  readonly result: Pick<StoredResult["result"], "run">;
}

/**
 * Returns the main effect of each parameter on downtime. Returns undefined unless the `runs` form a grid,
 * have a service in common and estimate yearly rates.
 */
export async function mainEffectsOfGridParameters(
  runs: readonly GridRun[],
): Promise<GridParameterEffects | undefined> {
  if (runs.some(({ result, inputs }) => result.run.happened !== undefined || inputs.values === undefined))
    return undefined;
  const varied = new VaryingInputCollector();
  for (const { inputs } of runs) varied.add(inputs.values ?? []);
  const parameters = fullGridParametersOf(varied.varying());
  const services = parameters === undefined ? [] : commonServices(runs).slice(0, SERVICES_MAX);
  if (parameters === undefined || services.length === 0) return undefined;
  const manifests = runs.map(({ result }) => result.run);
  const fewest = Math.min(...manifests.map(({ replications }) => replications.finished));
  if (fewest < SENSITIVITY_REPLICATIONS_MIN) return { parameters, services, sensitivities: [] };
  const isUncertain = manifests.some(({ unknowns }) => unknowns);
  const groupOf = (replication: number): number => replicationGroupOf(replication, isUncertain);
  const groups = new Set(Array.from({ length: fewest }, (_, i) => groupOf(i))).size;
  const outputs: ReplicationGroupMeans[][] = [];
  for (const { folder } of runs)
    outputs.push(await groupMeans(folder, services, groups, (replication) => groupOf(replication) % groups));
  const levels = runs.map((_, design) => parameters.map((parameter) => parameter.levels[design]));
  const [{ confidence, seed }] = manifests;
  const sensitivities = services.flatMap((service, i) => {
    const means = outputs.map((ofRun) => ofRun[i]);
    const weights = new Float64Array(groups).fill(1);
    return mainEffectVarianceShares(levels, means, weights, confidence, sweepRandom(seed, "bootstrap")).map(
      (interval, p) => sensitivityRow(service, parameters[p].paths[0], "main_effect", interval),
    );
  });
  return { parameters, services, sensitivities };
}

function commonServices(runs: readonly GridRun[]): string[] {
  const inEach = (name: string) =>
    runs.map(({ inputs }) => inputs.services.find((other) => other.name === name));
  const common = runs[0].inputs.services
    .map(({ name }) => name)
    .filter((name) => !inEach(name).includes(undefined));
  const withSlo = common.filter((name) => inEach(name).some((service) => service && hasObjective(service)));
  return withSlo.length > 0 ? withSlo : common;
}

/** Returns each service's mean downtime, in seconds per year, in each group of a run's replications. */
async function groupMeans(
  folder: string,
  services: readonly string[],
  groups: number,
  groupOf: (replication: number) => number,
): Promise<ReplicationGroupMeans[]> {
  const [downtimes, observed] = [0, 1].map(() => services.map(() => new Float64Array(groups)));
  const path = verifiedResultFilePath(folder, REPLICATIONS_TABLE.file);
  for await (const { rows, columns, names } of readTableInBatches(path, REPLICATIONS_TABLE)) {
    for (let row = 0; row < rows; row++) {
      const service = services.indexOf(names.service[columns.service[row]]);
      if (service < 0) continue;
      const group = groupOf(columns.replication[row]);
      downtimes[service][group] += columns.downtime_s[row];
      observed[service][group] += columns.observed_s[row];
    }
  }
  return downtimes.map((sums, service) => sums.map((sum, group) => (sum / observed[service][group]) * YEAR));
}
