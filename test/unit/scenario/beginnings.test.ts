/** Where things are today: instances that begin on given hosts, and hosts with names but no place. */
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { modelFor, simulate, totals } from "../../support/simulate.ts";

const site = (group: string, more = "") => `
domains: {rack: {in: {none: [left, right]}}}
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {esx: {in: {left: [a, b], right: [c, d]}}}
    instances: {vm: ${group}}
services: {any: {needs: 1 of vm}}
${more}`;

function hostsAtFirst(group: string): string[] {
  const model = modelFor(site(group), {});
  return [...new Simulation(model).context.state.hostOf].map((host) => model.hosts[host].name.slice(5));
}

test("instances begin where they are told to, those beyond that where there is room", () => {
  expect(hostsAtFirst("{count: 3, in: {d: 2, b: 1}}")).toEqual(["d", "d", "b"]);
  expect(hostsAtFirst("{count: 3, in: {right: 2}}")).toEqual(["c", "d", "a"]);
  expect(hostsAtFirst("{count: 1, in: {d: 2, b: 1}}")).toEqual(["d"]);
});

test("a rule that must hold goes before that, a wish does not", () => {
  expect(hostsAtFirst("{count: 2, in: {d: 2}, apart: rack}")).toEqual(["d", "a"]);
  expect(hostsAtFirst("{count: 2, in: [left, {b: 1, d: 1}]}")).toEqual(["b", "a"]);
  expect(hostsAtFirst("{count: 2, in: {d: 2}, spread: host}")).toEqual(["d", "d"]);
});

test("they are restarted elsewhere, unlike those that must be there", () => {
  const script = "only: script\nscript: [{at: 1d, fail: right, for: 10h}]";
  const downtime = (group: string) => totals(simulate(site(group, script), 1), "downtime_s")[0];
  expect(downtime("{count: 2, in: {c: 1, d: 1}}")).toBeGreaterThan(30);
  expect(downtime("{count: 2, in: {c: 1, d: 1}}")).toBeLessThan(600);
  expect(downtime("{count: 2, in: [c, d]}")).toBeGreaterThan(36_000);
});

test("what is no host, and no number, is told", () => {
  expect(() => modelFor(site("{in: {e: 1}}"), {})).toThrow(/instances\.vm\.in\.e: .*"e"/);
  expect(() => modelFor(site("{in: {a: some}}"), {})).toThrow(
    /specify the initial number of instances per host/,
  );
});

test("hosts in none have their names and need nothing", () => {
  const { hosts } = modelFor("clusters: {c: {platform: plain, hosts: {h: {in: {none: n08..n10}}}}}", {});
  expect(hosts.map(({ name, requirements }) => [name, requirements])).toEqual([
    ["c/n08", []],
    ["c/n09", []],
    ["c/n10", []],
  ]);
});
