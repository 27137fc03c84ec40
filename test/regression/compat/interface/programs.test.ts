/** Programs of both releases still type-check, and get the values and fields that they got then. */

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { REPOSITORY } from "../../../end-to-end/quorate.ts";
import { spawnSync } from "../../../support/processes.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { fieldsOf, keepNonFinite } from "./fields.mjs";
import { fixture, RELEASES, recordOf } from "./release.ts";

const inFolder = useTemporaryFolder();
const { compare, loadScenario, run, ScenarioError }: typeof import("../../../../src/index.ts") = await import(
  `${REPOSITORY}/dist/src/index.js`
);

const loadOld = (name: string) => loadScenario(fixture("0.1.0", name));
const throughJson = (value: unknown) => JSON.parse(JSON.stringify(value, keepNonFinite));

it("a program written for each release still type-checks, as does an import of all that release's exports", () => {
  mkdirSync(inFolder("node_modules"));
  symlinkSync(REPOSITORY, inFolder("node_modules", "quorate"));
  for (const release of RELEASES) {
    writeFileSync(inFolder(`program-${release}.mts`), readFileSync(fixture(release, "program.mts")));
    writeFileSync(
      inFolder(`exports-${release}.mts`),
      `export type { ${recordOf(release).exports} } from "quorate";`,
    );
  }
  const compilerOptions = { module: "NodeNext", target: "ES2022", strict: true, noEmit: true, types: [] };
  writeFileSync(inFolder("tsconfig.json"), JSON.stringify({ compilerOptions, include: ["*.mts"] }));
  const compiler = join(REPOSITORY, "node_modules", ".bin", "tsc");
  const { status, stdout } = spawnSync(compiler, ["-p", "."], { cwd: inFolder(), encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});

/** Lists the values of `recorded` that `current` lacks, or that differ there by more than rounding error. */
function differences(recorded: unknown, current: unknown, path = ""): string[] {
  if (typeof recorded === "object" && recorded !== null)
    return Object.entries(recorded).flatMap(([key, value]) =>
      differences(value, current?.[key], `${path}.${key}`),
    );
  const isClose =
    typeof recorded === "number" &&
    typeof current === "number" &&
    Math.abs(current - recorded) <= 1e-9 * Math.abs(recorded);
  return recorded === current || isClose ? [] : [`${path}: ${recorded}, now ${current}`];
}

describe("a program written for 0.1.0", () => {
  it("gets the values that 0.1.0 gave for a scripted scenario, also through JSON", async () => {
    const recorded = recordOf("0.1.0").comparison;
    const current = throughJson(await compare(loadOld("scripted.yaml"), { workers: 1 }));
    // The metrics table has gained rows since 0.1.0, so only the recorded rows are compared.
    current.runs[0].metrics = recorded.runs[0].metrics.map(({ subject, metric }) =>
      current.runs[0].metrics.find((row) => row.subject === subject && row.metric === metric),
    );
    // Warnings may be reworded, but their number and the service that each starts with must stay.
    for (const [first] of [recorded.runs, current.runs]) {
      first.warnings = first.warnings.map((text: string) => /^.*?: /.exec(text)?.[0]);
      expect(first.warnings).toEqual(["first: ", "second: "]);
    }
    // One result has been corrected: fewer than 20 replications never decide an objective.
    expect(differences(recorded, current)).toEqual([
      ".runs.0.services.0.objective.replicationsToDecide: 9, now 20",
      ".runs.0.metrics.15.estimate: 9, now 20",
    ]);
  });

  it("gets counts that agree with the tables", async () => {
    const { tableFromIPC } = await import("apache-arrow");
    const scenario = loadOld("site.yaml").with({ horizon: "30d" });
    const { runs, differences: rows } = await compare(scenario, {
      replications: 20,
      workers: 1,
      folder: inFolder("out"),
    });
    const [first, second] = runs.map(({ name }) =>
      tableFromIPC(readFileSync(inFolder("out", name, "replications.arrow")))
        .toArray()
        .filter(({ service }) => service === "two"),
    );
    const withOutages = first.filter(({ outages }) => outages > 0).length;
    const differing = first.filter(({ downtime_s }, i) => downtime_s !== second[i].downtime_s).length;
    expect([withOutages, differing].every((count) => count > 0 && count < 20)).toBe(true);
    expect(runs[0].services[0]).toMatchObject({
      replications: 20,
      replicationsWithOutages: withOutages,
      outages: { count: first.reduce((sum, { outages }) => sum + outages, 0) },
      years: undefined,
      objective: { chance: { of: "history" } },
    });
    expect(rows[0]).toMatchObject({ service: "two", metric: "downtime_per_year", differing });
  });

  it("runs the number of replications in the file, and applies a precision to the services with an objective", async () => {
    const scenario = loadOld("site.yaml");
    expect(scenario.replications).toBe(6);
    expect({ ...(await run(scenario, { workers: 1, folder: inFolder("out") })) }).toMatchObject({
      name: "trio",
      replications: 6,
    });
    expect(JSON.parse(readFileSync(inFolder("out", "request.json"), "utf8")).method).toBe("plain");
    const planned = await run(scenario, { workers: 1, precision: { precision: 0.5 } });
    expect(planned.run.method).toMatchObject({ services: [{ service: "two", precision: 0.5 }] });
  });

  it("gets an empty result when it stops a run at once", async () => {
    const stopped = await run(loadOld("site.yaml"), { workers: 1, signal: AbortSignal.abort() });
    expect(stopped).toMatchObject({ replications: 0, interrupted: true, services: [], metrics: [] });
  });

  it("gets the system error code for a file that cannot be read", () => {
    const missing = inFolder("missing.yaml");
    expect(() => loadScenario(missing)).toThrow(ScenarioError);
    expect(() => loadScenario(missing)).toThrow(expect.objectContaining({ code: "ENOENT" }));
    expect(() => loadScenario(inFolder())).toThrow(expect.objectContaining({ code: "EISDIR" }));
  });
});

describe("a program written for 0.2.0", () => {
  it("finds all its fields in JSON, while the fields of 0.1.0 are readable but not serialized", async () => {
    const scenario = loadScenario(fixture("0.2.0", "scripted.yaml"));
    const comparison = await compare(scenario, { replications: 4, workers: 1 });
    const now = fieldsOf(JSON.parse(JSON.stringify(comparison)));
    expect(now).toEqual(expect.arrayContaining(recordOf("0.2.0").comparison));
    expect(
      now.filter((field) => /downtimePerYear|varianceSaved|\.budget\.|^runs\[\]\.name/.test(field)),
    ).toEqual([]);
    // The script causes 12 hours of downtime in three years.
    expect(comparison.runs[0].services[0].downtimePerYear.estimate).toBeCloseTo(4 * 3600, 6);
    expect(scenario.replications).toBe(200);
  });
});
