/** Tests that a study stores its mechanisms, explains its choice, and names what it left out. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { beforeEach, expect, test } from "vitest";
import { readRows } from "../../src/storage/read-rows.ts";
import { METRICS_TABLE } from "../../src/tables/tables.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** `shop` has no SLO, but nearly all of the outage cost. */
const TODAY = `title: The site today
clusters:
  site:
    platform: vsphere
    management: none
    recovery: {ha: {keepApart: false}}
    rebalancing: none
    hosts: {host: {count: 4, cpu: 16, memory: 64GiB, cost: 100 kEUR/y, failures: {from: none, crash: {mtbf: 30d, mttr: 1d}}}}
    instances: {member: {count: 3, apart: host, failures: none}, web: {failures: none}}
changes: {patching: {to: site, every: 90d}}
services:
  api: {quorum: {etcd: member}, objective: 99%, downtime: 1 EUR/h}
  shop: {needs: web, downtime: 1 kEUR/h}
`;

/** The rack causes nearly all downtime, so a search needs few replications. */
const RACKED = `domains: {rack: {failures: {from: none, outage: {mtbf: 100d, mttr: 10m}}}}
clusters:
  site:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {host: {count: 4, cpu: 16, memory: 64GiB, in: rack, failures: none}}
    instances: {member: {count: 3, apart: host, failures: none}}
services: {api: {quorum: {etcd: member}, objective: 99%}}
`;

beforeEach(() => {
  mkdirSync(inFolder("site"));
  writeFileSync(inFolder("site", "today.yaml"), TODAY);
  for (const count of [5, 6])
    writeFileSync(
      inFolder("site", `hosts-${count}.yaml`),
      `include: today.yaml\ntitle: With ${count} <hosts>\nclusters: {site: {hosts: {host: ${count}}}}`,
    );
});

const PLAIN = "--method plain -n 30";
const run = async (line) =>
  (await quorate(`${line} -q -w 1`.split(" "), inFolder())).stdout.replace(/\s+/g, " ");
const reportIn = (folder) =>
  parseHTML(readFileSync(inFolder(folder, "report.html"), "utf8")).document.body.textContent.replace(
    /\s+/g,
    " ",
  );
const metricsIn = (folder) => readRows(inFolder(folder, "metrics.arrow"), METRICS_TABLE);

test("a sweep stores the mechanisms that a run stores, also for reused designs", async () => {
  await run(`sweep site ${PLAIN} -o out`);
  expect(await run(`sweep site site/today.yaml ${PLAIN} -o out`)).toContain("Reused 2 of 3");
  await run(`run site/hosts-5.yaml ${PLAIN} -o one --no-report`);
  const [swept, alone] = [await metricsIn("out"), await metricsIn("one")];
  for (const name of [
    "migrations_per_year",
    "host_failures_per_year",
    "majority_losses_per_year",
    "majority_loss_mean",
  ]) {
    const [first, expected] = [swept, alone].map((rows) => rows.find(({ metric }) => metric === name));
    expect(first.estimate, name).toBeGreaterThan(0);
    expect(first.estimate).toBe(expected.estimate);
  }
});

test("a priced sweep explains the service that costs most, in the design to build", async () => {
  const screen = await run(`sweep site ${PLAIN} -o out`);
  expect(screen).toContain("Build hosts-5, because it has the lowest total cost");
  expect(screen).toContain("Next: quorate replay out --design 0 --worst shop");
  expect(reportIn("out")).toContain("Build “With 5 <hosts>” (hosts-5), because");
  expect(reportIn("out")).toContain("Cost of the outages of all services, by root cause");
  const [api, shop] = JSON.parse(await run("resume out --json")).points;
  expect(shop.cost_service_downtime_period).toBeCloseTo(shop.downtime_per_year_s / 3.6);
  expect(api.cost_service_downtime_period + shop.cost_service_downtime_period).toBeCloseTo(
    api.cost_downtime_period,
  );
});

test("a price without an SLO does not change the goal of a selection", async () => {
  const { selection } = JSON.parse(await run("sweep site --method plain --select --json -o out"));
  expect(selection).toMatchObject({ goal: "cheapest", services: ["api"], selected: 0 });
});

test.each(["sweep", "run"])(
  "%s on a folder names the skipped baseline until it is added",
  async (command) => {
    const warning = "The results omit today.yaml";
    expect(await run(`${command} site ${PLAIN} -o out`)).toContain(warning);
    expect(await run("resume out -n 32")).toContain(warning);
    expect(reportIn("out")).toContain(warning);
    expect(await run(`${command} site site/today.yaml ${PLAIN} -o out`)).not.toContain(warning);
    expect(reportIn("out")).not.toContain(warning);
  },
);

test.each([
  `run site/today.yaml ${PLAIN}`,
  `run site ${PLAIN}`,
  `sweep site ${PLAIN}`,
  `compare site/today.yaml site/hosts-5.yaml ${PLAIN}`,
  "size racked.yaml",
  "advise racked.yaml",
])("%s gives the losses of each quorum", async (line) => {
  writeFileSync(inFolder("racked.yaml"), RACKED);
  for (const output of [await run(`${line} --full -o out`), reportIn("out")])
    expect(output).toMatch(/Quorum losses.*length.*etcd/);
});

test("a drill gives the losses of each quorum in one replication", async () => {
  writeFileSync(
    inFolder("drill.yaml"),
    "include: site/today.yaml\nhorizon: 1d\nonly: script\nscript: [{at: 1h, fail: [member-1, member-2], for: 1h}]",
  );
  for (const output of [await run("run drill.yaml -n 2 --full -o out"), reportIn("out")])
    expect(output).toMatch(/Quorum losses.*without a majority.*etcd ?1(\.0+)? ?1 h/);
});
