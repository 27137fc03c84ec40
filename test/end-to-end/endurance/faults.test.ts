/**
 * At each call by which a command writes, the process dies, or the call fails, or it and all after it do. The folder then holds the old
 * result, the new one, or parts to resume; never files of both. `npm test` looks at some calls, chosen from a seed; `npm run prove` at all.
 */
import { cpSync, existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { found } from "../../support/found.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { uniforms } from "../../unit/statistics/random.ts";
import { quorate, writeScenario } from "../quorate.ts";
import { diskFull, withDisk } from "./disk-faults.ts";
import { resultIn } from "./folders.ts";

const inFolder = useTemporaryFolder();
const typed = (args: readonly string[]) => quorate(args, inFolder());

const PAIR = `horizon: 30d
clusters: {site: {platform: plain, hosts: {host: {count: 2, failures: {crash: {mtbf: 5d, mttr: 1d}}}}}}
services: {pair: {needs: 1 of host}}
variants: {three: {clusters.site.hosts.host.count: 3}}
`;

const simulating = (command: string, seed: string, out: string, ...more: string[]) => [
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

/** What made the old result, and what is typed then; by the folder. */
const COMMANDS: Record<string, (out: string) => string[][]> = {
  run: (out) => [simulating("compare", "old", out), simulating("run", "new", out)],
  compare: (out) => [
    simulating("compare", "old", out, "--no-report"),
    simulating("compare", "new", out, "--no-report"),
  ],
  sweep: (out) => [simulating("run", "old", out), simulating("sweep", "new", out, ...SET)],
  resume: (out) => [
    simulating("run", "old", out, "--no-report"),
    ["resume", out, "-n", "6", "-q", "--no-report"],
  ],
  export: (out) => [simulating("run", "old", out), ["export", out, "-f", "csv", "-q"]],
  report: (out) => [simulating("run", "old", out, "--no-report"), ["report", out]],
};

type Files = Record<string, string>;

const isAmong = (some: Files, all: Files) => Object.entries(some).every(([name, hash]) => all[name] === hash);
/** Pages and exports are made from a result, when that is there. */
const proper = (files: Files) =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !/\.(html|csv)$/.test(name)));

async function expectSound(out: string, old: Files, fresh: Files, moment: string): Promise<void> {
  const left = resultIn(out);
  expect(isAmong(left, old) || isAmong(left, fresh), `a mixture, ${moment}`).toBe(true);
  if ("run.json" in left) {
    expect(
      [old, fresh].some((whole) => isDeepStrictEqual(proper(whole), proper(left))),
      `half a result, ${moment}`,
    ).toBe(true);
    if (!existsSync(join(out, "unfinished", "request.json"))) return;
  } else expect((await typed(["export", out, "-f", "json"])).code, `believed, ${moment}`).toBe(2);
  // Their process is this one, which is to count as dead.
  for (const name of readdirSync(join(out, "unfinished")))
    if (name.endsWith(".lock")) rmSync(join(out, "unfinished", name));
  const { code, stderr } = await typed(["resume", out, "-q", "--no-report"]);
  expect([code, stderr], moment).toEqual([0, ""]);
  expect(proper(resultIn(out)), `resumed, ${moment}`).toEqual(proper(fresh));
}

test.each(Object.keys(COMMANDS))("%s", async (name) => {
  writeScenario(inFolder("pair.yaml"), PAIR);
  const out = inFolder("out");
  const [first, then] = COMMANDS[name](out);
  const putBack = (copy: string) => {
    rmSync(out, { recursive: true });
    cpSync(inFolder(copy), out, { recursive: true });
  };
  await typed(first);
  const old = resultIn(out);
  cpSync(out, inFolder("old"), { recursive: true });
  let calls = 0;
  await withDisk(
    out,
    () => calls++,
    () => typed(then),
  );
  const fresh = resultIn(out);
  expect(fresh).not.toEqual(old);
  const uniform = uniforms(name);
  const all = Array.from({ length: calls }, (_, call) => call);
  const chosen =
    cases(1) > 1 ? all : [...new Set([uniform(), 0.7 + 0.3 * uniform()].map((u) => Math.floor(u * calls)))];

  putBack("old");
  let call = 0;
  const copy = () =>
    chosen.includes(call++) && cpSync(out, inFolder(`killed-${call - 1}`), { recursive: true });
  await withDisk(out, copy, () => typed(then));
  for (const at of chosen.filter((one) => one < call)) {
    putBack(`killed-${at}`);
    await expectSound(out, old, fresh, `killed before call ${at}`);
  }

  for (const at of chosen) {
    putBack("old");
    let now = 0;
    const fail = (what: string) => {
      if (at % 2 === 0 ? now++ >= at : now++ === at) throw diskFull(what);
    };
    const { code, stderr } = await withDisk(out, fail, () => typed(then));
    if (code === 0) expect(resultIn(out), `done, though call ${at} failed`).toEqual(fresh);
    else expect([code, stderr], `call ${at} fails`).toEqual([2, expect.stringContaining("the disk is full")]);
    await expectSound(out, old, fresh, `call ${at} fails`);
  }
  found(`${chosen.length} of ${calls} calls`);
});
