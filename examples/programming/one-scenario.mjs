// Runs one scenario and prints the expected downtime per year of each service, with its confidence interval.
//   node examples/programming/one-scenario.mjs
import { fileURLToPath } from "node:url";
import { loadScenario, run } from "quorate";

const file = fileURLToPath(new URL("../../scenarios/domains-two-to-three.yaml", import.meta.url));
const scenario = loadScenario(file);
const result = await run(scenario, { replications: 30 });

const seconds = (value) => `${Number(value.toPrecision(2))} s`;
for (const { name, metrics } of result.services) {
  const { estimate, lower, upper, confidence } = metrics.downtime_per_year;
  const interval = `${seconds(lower)} to ${seconds(upper)} at ${100 * confidence} % confidence`;
  console.log(`${name}: ${seconds(estimate)} of downtime per year, ${interval}`);
  console.log(`  at least ${metrics.nines.lower.toFixed(1)} nines`);
}
for (const { message } of result.run.diagnostics) console.log(`! ${message}`);
