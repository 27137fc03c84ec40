/** Runs the models in this folder, each of which has a rare failure whose harm one branch does not show. */
import { readFileSync } from "node:fs";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import { executeRun } from "../../../../src/runner/run.ts";
import { describeScenarioForRun } from "../../../../src/runner/stored/scenario.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";

export const modelText = (name: string) => readFileSync(new URL(`${name}.yaml`, import.meta.url), "utf8");

/** Runs `text` with seed 2, whose first 30 replications have none of the rare failures by chance. */
export async function runModel(text: string, options = {}, change = (model) => model) {
  const resolved = parseScenario(text, "model.yaml");
  const model = change(compile(resolved));
  const { result } = await executeRun(describeScenarioForRun(resolved, model), model, {
    seed: "2",
    replications: 30,
    confidence: 0.95,
    workers: 1,
    migrations: false,
    version: "0.0.0",
    ...options,
  });
  const rows = metricRows(result, model).filter(({ subject }) => subject === model.services[0].name);
  return {
    run: result.run,
    services: result.services,
    totals: result.totals,
    quorums: result.quorums,
    platform: result.platform,
    metric: (name: string) => rows.find(({ metric }) => metric.split("/")[0] === name)!,
  };
}
