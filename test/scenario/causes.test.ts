/** What is told of wrong, or doubtful, failures of software, changes and hours. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../src/scenario/index.ts";
import { warningsOn } from "../../src/warnings/warnings.ts";

const SITE = `
people: {team: 1}
domains: {room: {}}
clusters: {c: {platform: vsphere, management: none, hosts: {esx: {count: 3, in: room}}, instances: {vm: {count: 2}}}}
changes: {work: {to: c, every: 30d}}
services: {shop: {needs: 1 of vm}}
`;
const [HOST, VM, SHOP] = ["clusters.c.hosts.esx", "clusters.c.instances.vm", "services.shop"].map(
  (path) => `${path}.failures`,
);

test.each([
  [{ "people.team": { onCall: "30m" } }, "say hours: Mon..Fri"],
  [{ "people.team": { hours: "Mon..Fri" } }, "response: 10m"],
  [{ "changes.work.to": "vm", "changes.work.blocked": "wait" }, "only work on hosts"],
  [{ [SHOP]: { bug: { mtbf: "1y", tested: "30d", repair: "1h" } } }, "say standby: true"],
  [{ [HOST]: { "no-start": { count: 2 } } }, "multiplies a rate"],
  [{ "changes.work.window": "Sat" }, "write `hours: Sat`"],
  [{ "changes.work.pause": "1h" }, "a pause is between stages"],
  [{ "changes.work.every": "1s" }, "is the unit right?"],
  [{ [SHOP]: "2x" }, "write 2x software-default"],
  [{ [SHOP]: { bug: { mtbf: "1y" } } }, '"mttr" is missing'],
  [{ [SHOP]: { bug: { chance: "1%", repair: "1h" } } }, 'needs a "when"'],
  [{ [SHOP]: { bug: { lifetime: "1d", repair: "1h", renewed: "restart" } } }, "repair, work"],
  [{ [VM]: { bug: { mtbf: "1y", effect: "cut-off" } } }, "unknown key"],
  [{ [VM]: { bug: { mtbf: "1y", by: "team" } } }, 'is of a "repair"'],
  [{ [VM]: { bug: { mtbf: "1y", renewed: "restart" } } }, 'is of a "lifetime"'],
  [{ [VM]: { bug: { mtbf: "1y", hits: { "10%": "rack" } } } }, "write {10%: all}"],
  [{ [VM]: { stuck: { noticed: "1h" } } }, "not for a start that gets stuck"],
  [{ [VM]: "software-default", "clusters.c.platform": "plain" }, "nobody resets a guest on plain"],
])("%j is refused: %s", (overrides, message) => {
  expect(() => compile(parseScenario(SITE, "s.yaml", overrides))).toThrow(message);
});

test.each([
  [{ lifetime: { weibull: { shape: 3, mean: "5y" } } }, "write renewed: repair"],
  [{ mtbf: "5y", tested: "10y" }, "a history ends before the first test"],
])("%j gets a warning: %s", (failure, message) => {
  const resolved = parseScenario(SITE, "s.yaml", { [HOST]: { own: { ...failure, repair: "1h" } } });
  expect(warningsOn(resolved, compile(resolved))).toMatchObject([
    { message: expect.stringContaining(message) },
  ]);
});

test.each([
  [
    { domains: { room: {}, feed: {}, site: { needs: "feed" } }, "services.shop.needs": "site" },
    "name a host in it",
  ],
  [
    {
      "clusters.inner": { platform: "plain", hosts: { node: { instances: "c/vm" } } },
      "changes.work.to": "vm",
    },
    "write to: inner",
  ],
])("%j does not reach what is in it: %s", (overrides, message) => {
  const resolved = parseScenario(SITE, "s.yaml", overrides);
  expect(warningsOn(resolved, compile(resolved))).toMatchObject([
    { message: expect.stringContaining(message) },
  ]);
});
