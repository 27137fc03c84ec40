/** Checks that no command loses a file that quorate did not write. The commands come from the program. */

import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { describe, expect, test } from "vitest";
import { batch, loadScenario, ResultsError, run, sweep } from "../../src/index.ts";
import { RESULT_FILE_NAMES } from "../../src/storage/run-folder.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { commandsIn } from "./help-examples.ts";
import { quorate, REPOSITORY, twoOfThree } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const call = (line) => quorate(line.split(" "), inFolder());
const read = (file) => readFileSync(inFolder(file), "utf8");

const QUICK = "-n 2 --method plain -q";
const STORED = `run a.yaml ${QUICK} --no-report -o stored`;
const COMPARED = `compare a.yaml ${QUICK} --no-report -o stored`;
const CALIBRATE = "calibrate one.yaml log.csv --from 2025-01-01 --until 2025-07-01 -q";

/** The calls of each command that can write. In a list, the first call prepares the second. */
const CALLS = {
  init: ["init out.yaml --platform kind", "init --example trace-bootstrap", "init --sample fit"],
  import: ["import nodes.json -q"],
  run: [`run a.yaml ${QUICK} --tables migrations`, `run a.yaml vm.yaml ${QUICK} -o out`],
  advise: ["advise vm.yaml -q -o out"],
  compare: [`compare a.yaml ${QUICK} -o out`],
  size: ["size vm.yaml -q -o out"],
  contingency: ["contingency a.yaml --size 1 -q"],
  sweep: [`sweep a.yaml --variant baseline,four ${QUICK} -o out`],
  play: ["play a.yaml -k 0 -o out.html"],
  replay: ["replay a.yaml -k 0 -q --arrow out.arrow"],
  report: [
    [STORED, "report stored"],
    [STORED, "report stored -o out.html"],
  ],
  export: [
    [STORED, "export stored -f csv -o ."],
    [COMPARED, "export stored -f json"],
    [`sweep a.yaml --variant baseline,four ${QUICK} -o stored`, "export stored -f csv"],
    [`run a.yaml vm.yaml ${QUICK} -o stored`, "export stored -f csv"],
    [STORED, "export stored -f parquet"],
  ],
  resume: [[`run a.yaml ${QUICK} --shard 1/2 -o out`, "resume out -q"]],
  calibrate: [CALIBRATE],
  fit: ["fit log.csv --simulations 39 --fragment out.yaml"],
};

/** The commands without an option for an output. */
const READERS = "whatif validate explain backtest platforms field-data schema convert completion".split(" ");

function plant(file, text = `my own ${file}\n`) {
  mkdirSync(dirname(inFolder(file)), { recursive: true });
  writeFileSync(inFolder(file), text);
  return [file, text];
}

function writeInputs() {
  plant("a.yaml", `${twoOfThree("50%")}variants: {four: {clusters.site.hosts.host.count: 4}}\n`);
  plant(
    "vm.yaml",
    `clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {esx: {count: 3, cpu: 16, memory: 128GiB}}
    instances: {vm: {cpu: 2, memory: 16GiB}}
services: {office: {needs: vm}}\n`,
  );
  // A calibration is quickest if each failure is an outage, and the log agrees with the scenario.
  plant(
    "one.yaml",
    `clusters: {site: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 30d, mttr: 10h}}}}}}
services: {app: {needs: host}}\n`,
  );
  const outages = [1, 2, 3, 4, 5, 6].map((n) => `app,2025-0${n}-0${n} 01:00,2025-0${n}-0${n} 1${n}:00`);
  plant("log.csv", `service,start,end\n${outages.join("\n")}\n`);
  cpSync(join(REPOSITORY, "examples/importing/nodes.json"), inFolder("nodes.json"));
}

function files() {
  return readdirSync(inFolder(), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(inFolder(), join(entry.parentPath, entry.name)))
    .sort();
}

const contents = () => files().map((file) => [file, readFileSync(inFolder(file), "latin1")]);

/** Runs the calls, and returns the last one with the files that it created. */
async function outputsOf(calls) {
  writeInputs();
  const [line, preparation] = [calls].flat().reverse();
  if (preparation) expect((await call(preparation)).code).toBe(0);
  const before = files();
  expect(await call(line)).toMatchObject({ code: 0 });
  // A default folder with another source.txt belongs to another scenario, so the command takes the next one.
  const outputs = files().filter((file) => !before.includes(file) && !file.endsWith("source.txt"));
  expect(outputs).not.toEqual([]);
  return { line, outputs };
}

test("every command of the program either is tried here or has no option for an output", async () => {
  const commands = commandsIn((await call("--help")).stdout);
  expect(commands.toSorted()).toEqual([...Object.keys(CALLS), ...READERS].sort());
  for (const command of READERS)
    expect((await call(`${command} --help`)).stdout).not.toMatch(/^ +(-\w, )?--\S+ <(file|folder)>/m);
});

describe.each(
  Object.values(CALLS)
    .flat()
    .map((calls) => [calls]),
)("%s", (calls) => {
  test("keeps foreign files beside its output and at each of its paths, and replaces its own", async () => {
    const { line, outputs } = await outputsOf(calls);
    const results = files()
      .filter((file) => file.endsWith("run.json"))
      .map(dirname);
    const others = [
      "notes.txt",
      "csv/tickets.csv",
      "csv/a/losses.csv",
      "json/mine/outages.json",
      "unfinished/a",
    ];
    const planted = results.flatMap((folder) => others.map((name) => plant(join(folder, name))));
    expect(await call(line)).toMatchObject({ code: 0 });
    for (const [file, text] of planted) expect(read(file)).toBe(text);

    for (const output of outputs) {
      const original = readFileSync(inFolder(output));
      plant(output);
      const before = contents();
      const { code, stdout, stderr } = await call(line);
      expect([output, code, stdout]).toEqual([output, 2, ""]);
      expect(stderr).toMatch(/--force|--out|restore it|quorate run|scenario\.yaml:1:1/);
      expect(contents()).toEqual(before);
      writeFileSync(inFolder(output), original);
    }

    // The scenario of an import is the user's, and a result is the input of `resume`.
    const forced = outputs.filter(
      (file) => file !== "scenario.yaml" && (!line.startsWith("resume") || file.endsWith("report.html")),
    );
    const replaced = forced.map((file) => plant(file));
    expect(await call(`${line} --force`)).toMatchObject({ code: 0 });
    for (const [file, text] of replaced) expect(read(file)).not.toBe(text);
    for (const [file, text] of planted) expect(read(file)).toBe(text);
  });
});

test("a run leaves alone the names that only other commands write, and a report if it writes none", async () => {
  await outputsOf(STORED);
  const ofOthers = RESULT_FILE_NAMES.filter((name) => /advi|size|sweep|report|materials/.test(name));
  const planted = [...ofOthers, "csv/outages.csv", "json/metrics.json", "parquet/risks.parquet"].map((name) =>
    plant(join("stored", name)),
  );
  for (const flag of ["", " --force"]) expect((await call(STORED + flag)).code).toBe(0);
  for (const [file, text] of planted) expect(read(file)).toBe(text);
});

test("a rerun removes its outdated exports, but not one with a column of the user", async () => {
  await outputsOf([STORED, "export stored -f csv"]);
  const [file, text] = plant(
    "stored/csv/risks.csv",
    read("stored/csv/risks.csv").replace("\r\n", ",owner\r\n"),
  );
  await call(STORED);
  expect(readdirSync(inFolder("stored/csv"))).toEqual(["risks.csv"]);
  expect(read(file)).toBe(text);
});

test("an export keeps the user's own designs.csv, and a rerun keeps an annotated one", async () => {
  await outputsOf([COMPARED, "export stored -f csv"]);
  const own = plant("mine/designs.csv", "variant,owner,quote\r\nfour,Ann,12\r\n");
  const annotated = plant("stored/csv/designs.csv", read("stored/csv/designs.csv").replaceAll("\r", ",x\r"));
  expect(await call("export stored -f csv -o mine --tables designs")).toMatchObject({ code: 2 });
  await call(COMPARED);
  for (const [file, text] of [own, annotated]) expect(read(file)).toBe(text);
});

test.each([
  ["play a.yaml -o a.yaml", "a.yaml"],
  ["play top.yaml -o ./a.yaml", "a.yaml"],
  ["replay top.yaml -k 0 --arrow a.yaml", "a.yaml"],
  ["fit log.csv --fragment log.csv", "log.csv"],
  [`${CALIBRATE} -o log.csv`, "log.csv"],
  ["report stored -o stored/metrics.arrow", "stored/metrics.arrow"],
  [`run scenario.yaml ${QUICK} -o .`, "scenario.yaml"],
  ["import estate.yaml -o new.yaml", "estate.yaml"],
  ["import . -o new.yaml", "estate.yaml"],
])("%s --force keeps its input %s", async (line, input) => {
  await outputsOf(STORED);
  plant("top.yaml", "include: a.yaml\n");
  plant("scenario.yaml", `# Mine.\n${twoOfThree()}`);
  plant("estate.yaml", read("nodes.json"));
  rmSync(inFolder("nodes.json"));
  const before = contents();
  const { code, stderr } = await call(`${line} --force`);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`${input}: this file is an input`)]);
  expect(contents()).toEqual(before);
});

test("an empty file, such as mktemp creates, is replaced", async () => {
  writeInputs();
  plant("out.html", "");
  expect((await call(CALLS.play[0])).code).toBe(0);
  expect(read("out.html")).toMatch(/^<!doctype html>/);
});

const withoutSeal = (text) => text.replace(/# quorate detects edits .*\n$/, "");

describe.each([
  [CALIBRATE, "one-calibrated.yaml"],
  [CALLS.fit[0], "out.yaml"],
])("%s", (line, file) => {
  test("keeps its output once it is edited, and replaces the unsealed output of 0.10.0", async () => {
    await outputsOf(line);
    const text = read(file);
    for (const [changed, code] of [
      [text.replace(/\d/, "77"), 2],
      [`${text}# Mine.\n`, 2],
      [`${withoutSeal(text)}horizon: 2y\n`, 2],
      [withoutSeal(text), 0],
      [text.replaceAll("\n", "\r\n"), 0],
    ]) {
      plant(file, changed);
      expect((await call(line)).code).toBe(code);
      expect(read(file)).toBe(code === 0 ? text : changed);
    }
  });
});

describe.each(["import nodes.json -q", "import nodes.json -q --anonymous"])("%s", (line) => {
  test("keeps each edited estate in a file of its own, and says where", async () => {
    await outputsOf(line);
    const text = read("estate.yaml");
    for (const copy of ["estate.yaml.edited", "estate.yaml.edited.2"]) {
      appendFileSync(inFolder("estate.yaml"), `# For ${copy}\n`);
      const { code, stdout } = await call(line);
      expect([code, stdout]).toEqual([0, expect.stringContaining(copy)]);
      expect([read("estate.yaml"), read(copy)]).toEqual([text, `${text}# For ${copy}\n`]);
    }
  });

  test("keeps an estate of 0.10.0 only if it may have been edited", async () => {
    await outputsOf(line);
    const text = withoutSeal(read("estate.yaml"));
    plant("estate.yaml", text);
    expect((await call(line)).stdout).not.toContain("edited");
    plant("estate.yaml", `# Mine.\n${text}`);
    await call(line);
    expect(read("estate.yaml.edited")).toBe(`# Mine.\n${text}`);
  });
});

test.each([
  ["run", (scenario, options) => run(scenario, options)],
  ["batch", (scenario, options) => batch([scenario], options)],
  ["sweep", (scenario, options) => sweep([scenario, scenario.variant("four")], options)],
])("the library's %s follows the same rule", async (_, simulate) => {
  writeInputs();
  const scenario = loadScenario(inFolder("a.yaml"));
  const options = { replications: 2, method: "plain", workers: 1, folder: inFolder("out") };
  await simulate(scenario, options);
  const planted = [plant("out/csv/tickets.csv"), plant("out/report.html")];
  const [file, text] = plant("out/metrics.arrow");
  await expect(simulate(scenario, options)).rejects.toThrow(ResultsError);
  expect(read(file)).toBe(text);
  await simulate(scenario, { ...options, force: true });
  expect(read(file)).toMatch(/^ARROW1/);
  for (const [other, own] of planted) expect(read(other)).toBe(own);
});
