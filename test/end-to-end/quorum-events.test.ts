/** Reads quorum_events.arrow as a notebook would. */
import { existsSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { rowsIn } from "../regression/compat/storage/released.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const SITE = `only: infrastructure
domains: {room: {}}
clusters:
  prod: {platform: vsphere, networkGap: 3s, hosts: {esx: {count: 4, in: room}}, instances: {cp: {count: 3, apart: host}}}
changes: {patching: {to: prod, every: 90d}}
services: {api: {quorum: {etcd: cp}}}
`;
const screenOf = async (line) => (await quorate(`${line} -q -o out`.split(" "), inFolder())).stdout;

beforeEach(() => writeFileSync(inFolder("site.yaml"), SITE));

test("the weighted rows reproduce the metrics, and join with the incidents and outages", async () => {
  expect(await screenOf("run site.yaml -n 4 --full")).toMatch(/elections per year\n +etcd\n +migration +\S/);
  const [events, metrics, incidents, outages] = ["quorum_events", "metrics", "incidents", "outages"].map(
    (name) => rowsIn(inFolder("out", `${name}.arrow`)),
  );
  const expectSum = (metric, isCounted, amount = () => 1) => {
    const total = events.filter(isCounted).reduce((sum, row) => sum + row.weight * amount(row), 0);
    expect(total).toBeGreaterThan(0);
    expect(total / 4 / metrics.find((row) => row.metric === metric).estimate).toBeCloseTo(1, 9);
  };
  const isLoss = ({ kind }) => kind === "majority loss";
  expectSum("majority_losses_per_year", isLoss);
  expectSum("time_without_majority_per_year", isLoss, ({ duration_s }) => duration_s);
  expectSum("leader_elections_per_year", ({ kind }) => kind === "election");
  expectSum("leader_elections_per_year/migration", (row) => !isLoss(row) && row.trigger === "migration");
  const keyOf = ({ replication, incident }) => `${replication} ${incident}`;
  const known = new Set(incidents.map(keyOf));
  expect(events.filter((row) => !known.has(keyOf(row)))).toEqual([]);
  const down = new Set(outages.map(keyOf));
  expect(events.filter((row) => row.weight === 1 && !down.has(keyOf(row)))).toEqual([]);
});

test("--metrics-only keeps the metrics without the table", async () => {
  expect(await screenOf("run site.yaml -n 4 --method plain --metrics-only --json")).toContain(
    "leader_elections_per_year/migration",
  );
  expect(existsSync(inFolder("out", "quorum_events.arrow"))).toBe(false);
});

test("a drill's elections are divided by cause", async () => {
  const drill = SITE.replace("infrastructure", "script").replace(
    /^changes.*/m,
    "script: [{at: 1h, fail: room, for: 1h}]",
  );
  writeFileSync(inFolder("drill.yaml"), `horizon: 1d\n${drill}`);
  expect(await screenOf("run drill.yaml -n 1 --full")).toMatch(/domain failure +1 +1\n/);
});
