/**
 * Crosses the ways to build a scenario with the commands that write a folder and those that read one. Each
 * folder is moved, and its inputs are deleted, before it is read.
 */
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { rvtools } from "../behaviour/whatif/vsphere-export.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const SITE = `clusters:
  prod: {platform: vsphere, hosts: {esx: {count: 3, cpu: 32, memory: 256GiB}}, instances: {web: 2}}
domains: {uplink: {failures: none}}
services: {shop: {needs: [2 of web, uplink]}}
`;
const OWN = "horizon: 30d\nvariants:\n  moved: {translate: proxmox}\n  narrower: {only: infrastructure}\n";
const including = (name) => ({ "main.yaml": `include: ${name}\n${OWN}` });
const LOG = "component,start,end\nuplink,2026-03-02 10:00,2026-03-02 11:00\n";

/** Each has the files around main.yaml, further options, and a command that prepares the files. */
const SCENARIOS = {
  "an import": [{ ...rvtools(), ...including("scenario.yaml") }, "", "import . -o scenario.yaml"],
  "nested includes": [
    {
      ...including("parts/mid.yaml"),
      "parts/mid.yaml": "include: ../scenario.yaml\n",
      "scenario.yaml": SITE,
    },
  ],
  "a variant": [{ "main.yaml": SITE + OWN }, "--variant narrower"],
  "a translation": [{ ...including("scenario.yaml"), "scenario.yaml": SITE }, "--variant moved"],
  "an override": [{ "main.yaml": SITE + OWN }, "--set clusters.prod.hosts.esx.count=4"],
  "an outage log": [
    {
      "main.yaml": `${SITE}${OWN}script: {file: log.csv, from: 2026-03-01, until: 2026-03-31}\n`,
      "log.csv": LOG,
    },
  ],
  "the names of stored files": [
    {
      ...including("run.json"),
      "run.json": '{"include": "files.json"}',
      "files.json": "include: scenario.yaml",
      "scenario.yaml": SITE,
    },
  ],
};

const TINY = "--method plain -n 2";
const EXPORT = "export kept --format csv";
const ofRuns = (run, ...more) => [
  "report kept",
  "resume kept -n 3 -q",
  `replay ${run} -k 0`,
  ...more,
  EXPORT,
];
const OF_SEARCHES = ["report kept", "resume kept -q", EXPORT];

/** Each has a command, and the commands that read its folder. */
const WRITERS = {
  run: [`run main.yaml ${TINY}`, ofRuns("kept", "play kept -k 0")],
  batch: [`run main.yaml other.yaml ${TINY}`, ofRuns("kept/main", "play kept/main -k 0")],
  compare: [`compare main.yaml ${TINY}`, ofRuns("kept/main", "play kept/main -k 0")],
  sweep: [`sweep main.yaml --set clusters.prod.spare=0,1 ${TINY}`, ofRuns("kept --design 1")],
  advise: ["advise main.yaml", OF_SEARCHES],
  size: ["size main.yaml --platform proxmox", OF_SEARCHES],
  contingency: ["contingency main.yaml --size 1", [EXPORT]],
};

/** Returns whether `writer` accepts `options`. In a batch, a variant would give both files one name. */
function accepts(writer, options = "") {
  if (options.startsWith("--set")) return !["compare", "size", "contingency"].includes(writer);
  return writer !== "batch" || options === "";
}

async function expectSuccess(line, folder) {
  const { code, stderr } = await quorate(line.split(" ").filter(Boolean), folder);
  expect(code, `${line}\n${stderr}`).toBe(0);
}

const PAIRS = Object.entries(SCENARIOS).flatMap(([kind, [, options]]) =>
  Object.keys(WRITERS)
    .filter((writer) => accepts(writer, options))
    .map((writer) => [kind, writer]),
);

test.each(PAIRS)("a scenario with %s opens again after %s", async (kind, writer) => {
  const [files, options = "", preparation] = SCENARIOS[kind];
  const inputs = inFolder("inputs");
  const write = (some) => {
    for (const [name, text] of some) {
      mkdirSync(dirname(`${inputs}/${name}`), { recursive: true });
      writeFileSync(`${inputs}/${name}`, text);
    }
  };
  write(Object.entries(files).filter(([name]) => name !== "main.yaml"));
  if (preparation) await expectSuccess(preparation, inputs);
  write(["main.yaml", "other.yaml"].map((name) => [name, files["main.yaml"]]));
  const [command, readers] = WRITERS[writer];
  await expectSuccess(`${command} ${options} -q -o out`, inputs);
  renameSync(`${inputs}/out`, inFolder("kept"));
  rmSync(inputs, { recursive: true });

  for (const line of readers) await expectSuccess(line, inFolder());
});
