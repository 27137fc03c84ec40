/** Tests runs that continue until their estimates reach a target precision. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const runFile = (folder: string) => JSON.parse(readFileSync(`${folder}/run.json`, "utf8"));

test("--precision applies to all services, and --max-replications limits the run", async () => {
  const file = writeScenario(inFolder("small.yaml"));
  const common = ["run", file, "--method", "plain", "--no-report", "-q"];
  const { stdout } = await quorate([...common, "-p", "40%", "--full", "-o", inFolder("p")], inFolder());
  expect(stdout).toMatch(/reached +target +replications needed\n +two-of-three +±[\d.]+ % +±40 % +\d+\n/);
  expect(runFile(inFolder("p")).method).toMatchObject({
    precision: 0.4,
    services: [
      { service: "two-of-three", precision: 0.4 },
      { service: "any", precision: 0.4 },
    ],
  });
  await quorate([...common, "-p", "0.1%", "--max-replications", "40", "-o", inFolder("m")], inFolder());
  expect(runFile(inFolder("m"))).toMatchObject({ replications: { asked: 40 }, method: { maximum: 40 } });
  const both = await quorate([...common, "-n", "5", "--max-replications", "300"], inFolder());
  expect(both.code).toBe(2);
  expect(both.stderr).toContain("requires --precision");
});

test("a run falls back to plain Monte Carlo, and reports why, if a failure is in progress most of the time", async () => {
  const file = writeScenario(inFolder("broken.yaml"), twoOfThree().replace("mttr: 20h", "mttr: 1000h"));
  const { stdout } = await quorate(["run", file, "-n", "5", "--full", "--no-report", "-q"], inFolder());
  expect(stdout.replace(/\s+/g, " ")).toContain(
    "Method: plain Monte Carlo (a failure is in progress most of the time",
  );
});
