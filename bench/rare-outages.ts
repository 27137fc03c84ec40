/**
 * Compares the time to an answer of ±5 % for a service that is down about once in 4,500 years. quorate uses
 * its default method, and SimPy simulates plain years.
 *
 * Run: npm run bench -- rare-outages
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { tableFromIPC } from "apache-arrow";
import { hasSimPy, measureQuorate, measureSimPy } from "./answers/commands.ts";
import { printTable } from "./measure.ts";

const SCENARIO = `
clusters:
  c: {platform: plain, hosts: {h: {count: 3, start: 0s, failures: {from: none, f: {mtbf: 5y, repair: {exponential: 8h}}}}}}
services: {pair: {needs: 2 of h}}`;
const HOST_DOWN = 8 / (5 * 8760 + 8);
const EXACT = 3 * HOST_DOWN ** 2 - 2 * HOST_DOWN ** 3;
const PRECISION = 0.05;
/** The replications from which SimPy's variance and speed are measured. */
const SIMPY_PILOT = 3000;
/** If SimPy would need more seconds than this, its time is computed instead of measured. */
const SIMPY_SECONDS_MAX = 300;

interface Answer {
  readonly seconds: number;
  readonly method: "measured" | "computed";
  readonly mean: number;
  readonly margin: number;
}

function answerOfQuorate(): Answer {
  const scratch = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    const file = join(scratch, "rare.yaml");
    writeFileSync(file, SCENARIO);
    const options = ["--precision", `${100 * PRECISION}%`, "--no-report", "--quiet"];
    const { seconds, results, isPrecise } = measureQuorate(".", ["run", file, ...options], scratch);
    if (!isPrecise || results === undefined) throw new Error("quorate did not reach its precision.");
    const { estimate, lower, upper } = tableFromIPC(readFileSync(join(results.folder, "metrics.arrow")))
      .toArray()
      .find(({ metric }) => metric === "availability");
    return { seconds, method: "measured", mean: 1 - estimate, margin: (upper - lower) / 2 };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function runSimPy(replications: number, seed: string): Answer {
  const { seconds, unavailabilities } = measureSimPy("two_of_three", [`${replications}`, seed]);
  const [mean, margin] = unavailabilities!.pair;
  return { seconds, method: "measured", mean, margin };
}

function answerOfSimPy(): Answer {
  const pilot = runSimPy(SIMPY_PILOT, "1");
  const factor = (pilot.margin / pilot.mean / PRECISION) ** 2;
  const seconds = factor * pilot.seconds;
  if (seconds > SIMPY_SECONDS_MAX) return { ...pilot, seconds, method: "computed" };
  return runSimPy(Math.ceil(factor * SIMPY_PILOT), "2");
}

const answers = new Map([["quorate", answerOfQuorate()]]);
if (hasSimPy()) answers.set("SimPy", answerOfSimPy());
else console.log("SimPy is skipped, because Python cannot import it. Set QUORATE_PYTHON.");
printTable(`the time to ±${100 * PRECISION} % for rare outages`, [
  ["tool", "seconds", "", "estimate / exact"],
  ...[...answers].map(([tool, { seconds, method, mean, margin }]) => [
    tool,
    seconds.toFixed(1),
    method === "computed" ? "computed from its variance and speed" : method,
    `${(mean / EXACT).toFixed(3)} ± ${(margin / EXACT).toFixed(3)}`,
  ]),
]);
// A margin of 95 % times 1.5 is about three standard errors.
if ([...answers.values()].some(({ mean, margin }) => Math.abs(mean - EXACT) > 1.5 * margin))
  process.exitCode = 1;
