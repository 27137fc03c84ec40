/**
 * Checks that results in the current format record the engine version that produced them, independently of
 * the package version.
 */
import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { executeRun } from "../../../src/runner/run.ts";
import { runShard } from "../../../src/runner/run-study.ts";
import { describeScenarioForRun } from "../../../src/runner/stored/scenario.ts";
import { compile, parseScenario, scenarioHash } from "../../../src/scenario/index.ts";
import { writeManifestAndChecksums } from "../../../src/storage/folder/checksums.ts";
import { ENGINE_VERSION, STORED_FORMAT } from "../../../src/storage/provenance.ts";
import { RESULT_TABLES } from "../../../src/tables/tables.ts";
import { quorate, twoOfThree, writeScenario } from "../../end-to-end/quorate.ts";
import { jsonIn, tableIn } from "../../regression/compat/storage/released.ts";
import { hashOf } from "../../regression/stored-answers/answers.ts";
import { ciTest } from "../../support/cases.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const command = (line: string) => quorate(line.split(" "), inFolder());
const textOf = (name: string) => readFileSync(inFolder(name), "utf8");

function changeManifest(change: (run: Record<string, object>) => object): void {
  writeManifestAndChecksums(inFolder("run"), change(jsonIn(inFolder("run/run.json"))));
}

/**
 * Edits the stored scenario and sets the stored engine version, so that the run appears to compile to a
 * different model now, as it would after a default changed.
 */
function changeScenario(from: string, to: string, engine: number): void {
  const text = textOf("run/scenario.yaml").replace(from, to);
  writeFileSync(inFolder("run/scenario.yaml"), text);
  changeManifest((run) => ({
    ...run,
    engine,
    scenario: { ...run.scenario, sha256: scenarioHash(text, {}) },
  }));
}

async function runSmall(): Promise<void> {
  writeScenario(inFolder("small.yaml"));
  await command("run small.yaml -n 3 --method plain -o run -q");
}

test("the columns of the tables do not change without a new format number", () => {
  const layout = RESULT_TABLES.map(({ name, columns }) => [
    name,
    columns.map((column) => [column.name, column.type]),
  ]);
  // A new format needs a migration in migrations/tables.ts, and a new line here. Existing lines never change.
  const layouts: Record<number, string> = {
    3: "f08c1895",
    4: "5b5eb99d",
    5: "abe5f62a",
    6: "d861f9ff",
    7: "f645b614",
    8: "f645b614",
    9: "d2d7d27f",
    10: "7826c260",
    11: "c96ee06d",
    12: "3923ec39",
    13: "887cf7c6",
    14: "af098233",
    15: "af098233",
    16: "1b985f18",
    17: "bc04a2ad",
    18: "cd482221",
    19: "ef303da1",
  };
  expect(hashOf(layout)).toBe(layouts[STORED_FORMAT]);
});

ciTest("run.json, request.json and every table name the format and the engine", async () => {
  await runSmall();
  const expected = { format: STORED_FORMAT, engine: ENGINE_VERSION };
  expect(jsonIn(inFolder("run/run.json"))).toMatchObject({ version: 1, ...expected });
  expect(jsonIn(inFolder("run/request.json"))).toMatchObject(expected);
  for (const file of Object.keys(jsonIn(inFolder("run/run.json")).tables)) {
    const { metadata } = tableIn(inFolder("run", file)).schema;
    expect({ format: Number(metadata.get("format")), engine: Number(metadata.get("engine")) }).toEqual(
      expected,
    );
  }
});

ciTest(
  "another package version with the same engine reuses the checkpoints of an unfinished run",
  async () => {
    const resolved = parseScenario(twoOfThree(), "small.yaml");
    const model = compile(resolved);
    const design = { scenario: describeScenarioForRun(resolved, model), model };
    const options = {
      seed: "1",
      replications: 4,
      method: "plain",
      confidence: 0.95,
      workers: 1,
      migrations: false,
    } as const;
    const checkpoints = () =>
      readdirSync(inFolder("run/unfinished"))
        .filter((name) => name.endsWith(".part"))
        .map((name) => inFolder("run/unfinished", name));
    const share = (version: string) =>
      runShard("run", [design], { ...options, version, folder: inFolder("run"), part: { number: 1, of: 2 } });
    await share("0.3.0-earlier");
    const first = checkpoints();
    // A checkpoint that is computed again has the same name and bytes, but a new modification time.
    for (const path of first) utimesSync(path, 1, 1);
    await share("0.3.0-later");
    expect(first).not.toEqual([]);
    expect(checkpoints()).toEqual(first);
    for (const path of first) expect(statSync(path).mtimeMs).toBe(1000);
    expect(await command("resume run -q --no-report")).toMatchObject({ stderr: "" });
    await executeRun(design.scenario, model, {
      ...options,
      version: jsonIn("package.json").version,
      folder: inFolder("whole"),
    });
    expect(textOf("run/outages.arrow")).toBe(textOf("whole/outages.arrow"));
  },
);

ciTest("the report shows the stored inputs and timeline after the engine has changed", async () => {
  await runSmall();
  const sections = () => {
    const { document } = parseHTML(textOf("run/report.html"));
    return ["answer", "history", "assumptions"].map(
      (id) => document.querySelector(`section[aria-labelledby="${id}"]`)?.outerHTML,
    );
  };
  const before = sections();
  expect(before).toEqual(
    ["availability", "The longest outage", "Set in the scenario"].map((text) =>
      expect.stringContaining(text),
    ),
  );
  expect(textOf("run/report.html")).not.toContain("different engine version");
  for (const [from, to] of [
    ["mttr: 20h", "mttr: 2h"],
    ["platform: plain", "platform: withdrawn"],
  ]) {
    changeScenario(from, to, ENGINE_VERSION - 1);
    expect(await command("report run")).toMatchObject({ code: 0 });
    expect(sections()).toEqual(before);
    expect(textOf("run/report.html")).toContain("different engine version");
  }
});

ciTest(
  "replay detects outages that differ from the stored ones even if the engine version is the same",
  async () => {
    await runSmall();
    const replay = async (): Promise<string> =>
      (await command("replay run --worst two-of-three -q")).stdout.replaceAll(/\s+/g, " ");
    const caption = "this one has the most downtime";
    expect(await replay()).toContain(caption);
    changeScenario("mttr: 20h", "mttr: 2h", ENGINE_VERSION);
    const changed = await replay();
    expect(changed).toContain("different engine version");
    expect(changed).not.toContain(caption);
  },
);

ciTest("replay does not warn about a run of this engine, in replications or branches", async () => {
  writeScenario(inFolder("site.yaml"), twoOfThree().replace("1000h", "3y"));
  await command("run site.yaml -n 2 -o run -q --no-report");
  const branches = tableIn(inFolder("run/outages.arrow"))
    .toArray()
    .filter((row) => row.branch !== null)
    .slice(0, 4);
  expect(branches).toHaveLength(4);
  for (const flags of [
    "--worst any",
    "-k 0",
    "-k 1",
    ...branches.map((row) => `-k ${row.replication} --branch ${row.branch}`),
  ]) {
    const { run, warnings } = JSON.parse((await command(`replay run ${flags} --json -q`)).stdout);
    expect([run.matches_stored_outages, warnings], flags).toEqual([true, []]);
  }
});

test.each(["report run", "replay run -k 0", "export run -f csv"])(
  "%s refuses a newer format",
  async (line) => {
    await runSmall();
    changeManifest((run) => ({ ...run, format: STORED_FORMAT + 1 }));
    expect(await command(line)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("install a newer version"),
    });
  },
);
