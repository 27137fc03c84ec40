// A program that type-checks against 0.2.0.
import {
  type Comparison,
  compare,
  type Difference,
  type Interval,
  loadScenario,
  type Result,
  run,
  type ServiceResult,
} from "quorate";

const scenario = loadScenario("site.yaml");
let result = await run(scenario, { method: "plain" });
const comparison = await compare(scenario);

function withObjectives(all: Result): Result {
  return { ...all, services: all.services.filter(({ objective }) => objective !== undefined) };
}
result = withObjectives(result);

export const narrowed: Comparison = { ...comparison, runs: comparison.runs.map(withObjectives) };
export const services: ServiceResult[] = [...result.services, ...result.sets.flatMap((set) => set.services)];
export const downtimes: Interval[] = services.map(({ metrics }) => metrics.downtime_per_year);
export const finished: number = result.run.replications.finished;
export const costs: Difference[] = comparison.differences.filter(({ metric }) => metric === "cost_in_all");
export const saved: number[] = costs.map((row) => row.variance_saved + row.estimate);
