/**
 * Injects a fault at each file system call by which a command writes: the process dies, that call fails, or
 * that and all later calls fail. The folder must then hold the old result, the new result, or checkpoints to
 * resume from, but never a mix of results. CI tries a seeded sample of the calls, and QUORATE_TENFOLD=1
 * tries all.
 */
import { cpSync, existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { reportMeasurement } from "../../support/measurements.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { uniforms } from "../../unit/statistics/random.ts";
import { quorate, writeScenario } from "../quorate.ts";
import { diskFull, withDisk } from "./disk-faults.ts";
import { resultIn } from "./folders.ts";

const inFolder = useTemporaryFolder();
const runCommand = (args: readonly string[]) => quorate(args, inFolder());

const PAIR = `horizon: 30d
clusters: {site: {platform: plain, hosts: {host: {count: 2, failures: {crash: {mtbf: 5d, mttr: 1d}}}}}}
services: {pair: {needs: 1 of host}}
variants: {three: {clusters.site.hosts.host.count: 3}}
`;

const commandLine = (command: string, seed: string, out: string, ...more: string[]) => [
  command,
  "pair.yaml",
  "-n",
  "4",
  "--method",
  "plain",
  "-q",
  "--seed",
  seed,
  "-o",
  out,
  ...more,
];
const SET = ["--set", "clusters.site.hosts.host.count=2,3"];

/**
 * For each tested command, a function from the output folder to two command lines: one that creates the old
 * result, and the one under test.
 */
const COMMANDS: Record<string, (out: string) => string[][]> = {
  run: (out) => [commandLine("compare", "old", out), commandLine("run", "new", out)],
  compare: (out) => [
    commandLine("compare", "old", out, "--no-report"),
    commandLine("compare", "new", out, "--no-report"),
  ],
  sweep: (out) => [commandLine("run", "old", out), commandLine("sweep", "new", out, ...SET)],
  resume: (out) => [
    commandLine("run", "old", out, "--no-report"),
    ["resume", out, "-n", "6", "-q", "--no-report"],
  ],
  export: (out) => [commandLine("run", "old", out), ["export", out, "-f", "csv", "-q"]],
  report: (out) => [commandLine("run", "old", out, "--no-report"), ["report", out]],
};

type Files = Record<string, string>;

const isAmong = (subset: Files, superset: Files) =>
  Object.entries(subset).every(([name, hash]) => superset[name] === hash);
/** Returns `files` without HTML pages and exports, which are derived from a result after it is complete. */
const resultFiles = (files: Files) =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !/\.(html|csv)$/.test(name)));

async function expectSound(out: string, old: Files, fresh: Files, moment: string): Promise<void> {
  const left = resultIn(out);
  expect(isAmong(left, old) || isAmong(left, fresh), `a mixture, ${moment}`).toBe(true);
  if ("run.json" in left) {
    expect(
      [old, fresh].some((whole) => isDeepStrictEqual(resultFiles(whole), resultFiles(left))),
      `half a result, ${moment}`,
    ).toBe(true);
    if (!existsSync(join(out, "unfinished", "request.json"))) return;
  } else expect((await runCommand(["export", out, "-f", "json"])).code, `believed, ${moment}`).toBe(2);
  // The locks belong to this process, which must count as dead, so they are removed.
  for (const name of readdirSync(join(out, "unfinished")))
    if (name.endsWith(".lock")) rmSync(join(out, "unfinished", name));
  const { code, stderr } = await runCommand(["resume", out, "-q", "--no-report"]);
  expect([code, stderr], moment).toEqual([0, ""]);
  expect(resultFiles(resultIn(out)), `resumed, ${moment}`).toEqual(resultFiles(fresh));
}

test.each(Object.keys(COMMANDS))(
  "%s leaves a consistent or resumable folder if it is killed or a write fails",
  async (name) => {
    writeScenario(inFolder("pair.yaml"), PAIR);
    const out = inFolder("out");
    const [first, then] = COMMANDS[name](out);
    const putBack = (copy: string) => {
      rmSync(out, { recursive: true });
      cpSync(inFolder(copy), out, { recursive: true });
    };
    await runCommand(first);
    const old = resultIn(out);
    cpSync(out, inFolder("old"), { recursive: true });
    let calls = 0;
    await withDisk(
      out,
      () => calls++,
      () => runCommand(then),
    );
    const fresh = resultIn(out);
    expect(fresh).not.toEqual(old);
    const uniform = uniforms(name);
    const allCalls = Array.from({ length: calls }, (_, call) => call);
    const chosen =
      cases(1) > 1
        ? allCalls
        : [...new Set([uniform(), 0.7 + 0.3 * uniform()].map((u) => Math.floor(u * calls)))];

    putBack("old");
    let call = 0;
    const copy = () =>
      chosen.includes(call++) && cpSync(out, inFolder(`killed-${call - 1}`), { recursive: true });
    await withDisk(out, copy, () => runCommand(then));
    for (const at of chosen.filter((index) => index < call)) {
      putBack(`killed-${at}`);
      await expectSound(out, old, fresh, `killed before call ${at}`);
    }

    for (const at of chosen) {
      putBack("old");
      let now = 0;
      const fail = (what: string) => {
        if (at % 2 === 0 ? now++ >= at : now++ === at) throw diskFull(what);
      };
      const { code, stderr } = await withDisk(out, fail, () => runCommand(then));
      if (code === 0) expect(resultIn(out), `done, though call ${at} failed`).toEqual(fresh);
      else
        expect([code, stderr], `call ${at} fails`).toEqual([2, expect.stringContaining("the disk is full")]);
      await expectSound(out, old, fresh, `call ${at} fails`);
    }
    reportMeasurement(`${chosen.length} of ${calls} calls`);
  },
);
