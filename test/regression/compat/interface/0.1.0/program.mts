// A program that type-checks against 0.1.0.
import {
  type Comparison,
  compare,
  type Difference,
  type Interval,
  loadScenario,
  type MetricRow,
  type RunOptions,
  type RunResult,
  run,
  type ServiceEstimates,
} from "quorate";

const scenario = loadScenario("site.yaml");
const options: RunOptions = { replications: scenario.replications, seed: "1" };
const result: RunResult = await run(scenario, options);
const comparison: Comparison = await compare(scenario, { precision: { precision: 0.1, maximum: 100 } });

export const runs: readonly RunResult[] = [result, ...comparison.runs];
export const empty: RunResult = {
  name: "",
  seed: "1",
  replications: 0,
  interrupted: true,
  services: [],
  metrics: [],
  warnings: [],
};
export const rows: MetricRow[] = comparison.runs[0].metrics.filter(({ lower }) => lower !== null);
export const first: ServiceEstimates = (await run(scenario)).services[0];
export const intervals: (Interval | undefined)[] = comparison.runs[0].services.flatMap((service) => [
  service.availability,
  service.unavailability,
  service.nines,
  service.downtimePerYear,
  service.outagesPerYear,
  service.outages?.p95,
  service.years?.picked.find(({ name }) => name === "worst_year_in_10")?.downtime,
  service.objective?.chance.value,
  service.objective?.budget.leftShare,
  ...[...service.causes, ...service.levels, ...service.phases].map(({ share }) => share),
]);

export function counts({ value, varianceSaved, differing, replicationsNeeded = 0 }: Difference): number[] {
  return [value.estimate, varianceSaved, differing, replicationsNeeded, first.replicationsWithOutages];
}
export const all: number[][] = comparison.differences.map(counts);
