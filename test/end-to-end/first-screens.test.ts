/** Tests what a new user sees first in the terminal and in reports. */

import { readFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const page = () => parseHTML(readFileSync(inFolder("out/report.html"), "utf8")).document;

async function printed(command, scenario = "") {
  writeScenario(inFolder("s.yaml"), scenario);
  const { stdout, stderr } = await quorate(command.split(" "), inFolder());
  expect(stderr).toBe("");
  return stdout.replace(/\s+/g, " ");
}

// The room causes 17.5 h a year, which is twice the error budget.
const ONE_ROOM = `
domains:
  room: {count: 1, failures: {outage: none, packet-loss: {mtbf: 1y, repair: 17.5h}, a: {mtbf: 1y, repair: 1m}, b: {mtbf: 1y, repair: 2m}}}
clusters: {c: {platform: plain, hosts: {h: {count: 2, in: room}}}}
services: {api: {needs: 1 of h, objective: 99.9%}}`;

test("a report opens with the verdict, the single points of failure and the topology", async () => {
  expect(await printed("run s.yaml -n 40 -q -o out", ONE_ROOM)).toContain("room: packet loss");
  const document = page();
  expect([...document.querySelectorAll("h2")].slice(0, 3).map(({ id }) => id)).toEqual([
    "answer",
    "single-points",
    "site",
  ]);
  expect(document.querySelector(".meter.over").getAttribute("style")).toMatch(/--fill:(49|50|51)%/);
  const rows = [...document.querySelectorAll('[aria-label="Downtime by root cause"] th[scope=row]')];
  expect(rows.map((row) => row.textContent)).toEqual(["room: packet loss", "2 others, each below 1\u00a0%"]);
  expect(readFileSync(inFolder("out/risks.arrow"), "latin1")).toContain("room packet-loss");
});

const TWO_CLUSTERS = `
clusters:
  a: &vsphere {platform: vsphere, hosts: {esx: {count: 3, cpu: 32, memory: 256GiB}}, instances: {w: {count: 3, cpu: 8, memory: 32GiB}}}
  b: *vsphere
  k8s:
    platform: kubernetes
    hosts: {node: {instances: [a/w, b/w]}}
    instances: {kafka: {kind: StatefulSet, count: 3, cpu: 1, memory: 1GiB, apart: host}}
services: {kafka: {quorum: {kraft: k8s/kafka}}}`;

test("validate counts virtual nodes apart, knows KRaft, and names a rule for each cluster", async () => {
  const text = await printed("validate s.yaml", TWO_CLUSTERS);
  expect(text).toContain("6 hosts, 6 virtual nodes");
  expect(text).toContain("write apart: host on a/w and b/w");
  expect(text).not.toContain("no known kind");
  expect(await printed("explain s.yaml --json", TWO_CLUSTERS)).toContain(
    "controller.quorum.fetch.timeout.ms",
  );
});

test("a service with data has percentiles, and includes the software faults of its lock", async () => {
  const site = `
clusters: {c: {platform: plain, hosts: {db: 2, store: 1}}}
services:
  lock: {needs: store, failures: software-default}
  pg: {primary: db, failover: {needs: lock}, objective: 99%}`;
  const text = await printed("run s.yaml -n 2000 --method plain -q --no-report --markdown", site);
  expect(text).toMatch(/p90.*p99.*median/);
  expect(text).toContain("The model of pg omits failed changes");
});

test("the chart of advice shows the SLO", async () => {
  const site = `
clusters: {c: {platform: openstack, hosts: {h: {count: 3, cpu: 8, memory: 64GiB}}, instances: {vm: {count: 1, cpu: 1, memory: 1GiB}}}}
services: {api: {needs: vm, objective: 99.999%}}`;
  await printed("advise s.yaml -q -o out", site);
  expect(page().querySelector("svg").textContent).toMatch(/SLO: 5.3\smin/);
});

test("a sweep names all linked values", async () => {
  const paths = ["a.mtbf", "b.mtbf"].map((path) => `domains.room.failures.${path}`);
  const text = await printed(
    `sweep s.yaml -n 2 --method plain -q --no-report --set ${paths.join("+")}=1y,2y`,
    ONE_ROOM,
  );
  expect(text).toContain("room.a.mtbf + room.b.mtbf");
});

test("platforms lists internal parameters only with --full", async () => {
  expect(await printed("platforms vsphere")).not.toContain("Internal parameters");
  expect(await printed("platforms vsphere --full")).toContain("Internal parameters");
});
