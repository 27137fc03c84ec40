/** Tests that every command tells which failures its plain replications have not seen. */
import { readFileSync } from "node:fs";
import { tableFromIPC } from "apache-arrow";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** The room is down for 12 min a year, and the SLO allows 5.3 min. Seed 1 has no such outage in 100 years. */
const ROOM = `
domains: {room: {failures: {outage: {mtbf: 500y, repair: 100h}}}}
clusters:
  prod:
    platform: plain
    hosts: {node: {count: 3, in: room, failures: {from: none, crash: {mtbf: 30d, repair: 5m}}}}
services: {api: {quorum: {etcd: node}, rebuild: never, objective: 99.999%}}
`;
const MTBF = "domains.room.failures.outage.mtbf";

const json = (path: string) => JSON.parse(readFileSync(inFolder(path), "utf8"));
const rows = (path: string) => tableFromIPC(readFileSync(inFolder(path))).toArray();
const unseenIn = (folder: string) =>
  json(`${folder}/run.json`).diagnostics.filter(
    ({ code, figures }) => code === "unseen-failure" && figures.cause === "room outage",
  );

async function command(words: string, text = ROOM) {
  writeScenario(inFolder("s.yaml"), text);
  const { code, stdout, stderr } = await quorate([...words.split(" "), "-q"], inFolder());
  expect([0, 99], stderr).toContain(code);
  return stdout.replace(/\s+/g, " ");
}

const PLAIN = "--method plain --no-report";

test("run names the failure, its frequency and the remedy, and leaves the verdict undecided", async () => {
  const stdout = await command(`run s.yaml ${PLAIN} -n 30 -o r`);
  // A year also sees an outage that began in the 100 h before it, so one year in 494 has one.
  expect(stdout).toContain(
    'api: The run saw no outage from "room outage", which is expected about once in 490 y.',
  );
  expect(stdout).toMatch(/Omit --method plain, or use --replications (49|50)00 or more/);
  expect(json("r/run.json").objectives[0].verdict).toBe("undecided");
});

test("a resumed run, a batch and a run of metrics alone have the same warning", async () => {
  await command(`run s.yaml ${PLAIN} -n 30 -o whole`);
  await command(`run s.yaml ${PLAIN} -n 20 -o resumed`);
  await command("resume resumed -n 30");
  await command(`run s.yaml ${PLAIN} -n 30 --metrics-only -o short`);
  writeScenario(inFolder("other.yaml"), ROOM.replace("500y", "900y"));
  await command(`run other.yaml s.yaml ${PLAIN} -n 30 -o batch`);
  expect(unseenIn("whole")).toHaveLength(1);
  for (const folder of ["resumed", "short", "batch/s"])
    expect(unseenIn(folder), folder).toEqual(unseenIn("whole"));
});

test("--precision continues until the failure is sampled", async () => {
  await command(`run s.yaml ${PLAIN} --precision 50% -o r`);
  expect(unseenIn("r")).toEqual([]);
  expect(json("r/run.json").replications.finished).toBeGreaterThan(100);
});

/** Another host adds 20 h of downtime to both variants, beside which the room's 12 min are negligible. */
const NOISY = `
domains: {room: {failures: {outage: {mtbf: 500y, repair: 100h}}}}
clusters:
  prod:
    platform: plain
    hosts:
      noisy: {count: 1, failures: {from: none, crash: {mtbf: 180d, repair: 10h}}}
      node: {count: 1, in: room, failures: {from: none, crash: {mtbf: 10d, repair: 1s}}}
services: {api: {needs: [noisy, node]}}
variants:
  slower: {clusters.prod.hosts.node.failures.crash.repair: 5s}
`;

test("compare leaves an order undecided that an unseen failure could reverse", async () => {
  const verdict = (folder: string) =>
    rows(`${folder}/differences.arrow`).find(({ metric }) => metric === "downtime_per_year").verdict;
  await command(`compare s.yaml ${PLAIN} -n 30 -o alike`, NOISY);
  expect(verdict("alike")).toBe("worse");
  const safer = NOISY.replace("repair: 5s}", `repair: 5s, ${MTBF}: 1e9y}`);
  expect(await command(`compare s.yaml ${PLAIN} -n 30 -o safer`, safer)).toContain(
    'In s: api: The run saw no outage from "room outage"',
  );
  expect(verdict("safer")).toBe("undecided");
});

test("a sweep judges each design at its own failure rate", async () => {
  await command(`sweep s.yaml ${PLAIN} -n 30 --set ${MTBF}=500y,50000y -o r`);
  expect(rows("r/sweep.arrow").map(({ verdict }) => verdict)).toEqual(["undecided", "met"]);
  expect(unseenIn("r")).toHaveLength(1);
});

test.each([
  ["could miss its SLO", ROOM],
  ["could have more downtime than another", ROOM.replace(", objective: 99.999%", "")],
])("--select is undecided if the leading design %s", async (_, text) => {
  const stdout = await command(`sweep s.yaml ${PLAIN} --select --set ${MTBF}=500y,1e9y -o r`, text);
  expect(stdout).toContain("a failure that it has not seen could reverse that");
  expect(json("r/run.json").selection.decided).toBe(false);
  await command(`sweep s.yaml ${PLAIN} --select --set ${MTBF}=1e9y,500y -o safe`, text);
  expect(json("safe/run.json").selection).toMatchObject({ decided: true, selected: 0 });
});

test("a default run counts enough years to confirm a yearly SLO that is never breached", async () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {mtbf: 10y, repair: 1m}}}}}}
services: {s: {needs: h, objective: {longest: 1h, years: 99%}}}`;
  await command("run s.yaml --no-report -o r", text);
  const { objectives, replications } = json("r/run.json");
  expect(objectives[0].verdict).toBe("met");
  expect(replications.finished).toBeGreaterThanOrEqual(299);
});
