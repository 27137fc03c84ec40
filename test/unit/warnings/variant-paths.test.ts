import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";

const SITE = `title: Two or three rooms and halls
domains: {room: {count: 2}}
clusters: {prod: {platform: plain, hosts: {etcd: {count: 3, in: room, failures: {board: {mtbf: 1y, mttr: 1h}}}}}}
services: {api: {quorum: {etcd: etcd}}}
`;

function warningsFor(changes: string, code = "mistyped-variant-path") {
  const resolved = parseScenario(`${SITE}variants:\n  other: {${changes}}`, "site.yaml", {}, {}, "other");
  return scenarioWarnings(resolved, compile(resolved)).filter((warning) => warning.code === code);
}

test("a mistyped path gets the warning of --set, at its position", () => {
  expect(warningsFor("domains.rooms.count: 3")).toMatchObject([
    { line: 6, column: 11, message: 'This path adds "rooms" to domains of site. Did you mean "room"?' },
  ]);
});

test.each([
  ["clusters.prod.hosts.etdc.count: 5", 'Did you mean "etcd"?'],
  [
    "clusters.prod.hosts.nodes.count: 5",
    'adds "nodes" to clusters.prod.hosts of site. The existing names are: etcd.',
  ],
  ["clusters.prod.hosts.etcd.failures.bord: {mtbf: 2y, mttr: 1h}", 'Did you mean "board"?'],
  ["clusters.prod.hosts.etcd.failures.bord: null", 'removes nothing from site. Did you mean "board"?'],
  ["domains.rooms.count: 3, domains.rooms.kind: room", 'Did you mean "room"?'],
])("%s is suspect", (changes, words) => {
  expect(warningsFor(changes)[0].message).toContain(words);
});

test.each([
  "domains.room.count: 3",
  "domains.room.failures.outage.mtbf: 2y",
  "services.api.objective: 99%",
  "domains.rooms.count: 3, clusters.prod.hosts.etcd.in: rooms",
  "services.any: {needs: 1 of etcd}",
  "services.api2: {needs: 1 of etcd}",
  "clusters.prod.hosts.etcd.failures.psu.mtbf: 5y, clusters.prod.hosts.etcd.failures.psu.mttr: 1h",
])("%s is deliberate", (changes) => {
  expect(warningsFor(changes)).toEqual([]);
});

test("a word in the title does not count as a use of a domain", () => {
  expect(warningsFor("domains.halls: {count: 3, kind: room}", "unused-domain")).toMatchObject([
    { parts: ["halls"] },
  ]);
});
