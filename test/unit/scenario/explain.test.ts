import { describe, expect, test } from "vitest";
import {
  defaultFailureRates,
  loadScenario,
  parseScenario,
  resolveNames,
} from "../../../src/scenario/index.ts";
import { SMALL } from "./texts.ts";

const valuesOf = (text: string, changes = {}) => parseScenario(text, "s.yaml", changes).values;
const values = valuesOf(SMALL);
const at = (path: string, among = values) => among.find((value) => value.path === path);

describe("explain", () => {
  test("reports the values that the user set", () => {
    expect(at("clusters.prod.hosts.host.cpu")).toMatchObject({ value: "16", origin: "set by you" });
    expect(at("clusters.prod.hosts.host.cpu")?.source).toBeUndefined();
  });

  test("reports a platform default with its source", () => {
    expect(at("clusters.prod.policies.recovery.deadAfter")).toMatchObject({
      value: "18s",
      origin: "platform default",
      source: expect.stringContaining("T18"),
      meaning: "time from a host failure until the host is declared dead",
    });
  });

  test("labels an assumed default as an assumption", () => {
    expect(at("clusters.prod.hosts.host.start")).toMatchObject({ value: "8m..12m", origin: "assumption" });
    expect(at("services.api.quorum.etcd.restore")?.origin).toBe("assumption");
    const usual = valuesOf(SMALL.replace("from: none, crash", "psu"));
    expect(at("clusters.prod.hosts.host.failures.hardware.afr", usual)).toMatchObject({
      value: "8%",
      origin: "assumption",
    });
  });

  test("lists the recharge factor only for domains that have a ride-through time", () => {
    const domains = "domains: {battery: {}, cooling: {lasts: 5m}, switch: {lasts: 5s}, feed: {}}";
    const listed = valuesOf(`${domains}\nclusters: {prod: {platform: plain, hosts: {host: {}}}}`);
    expect(at("domains.battery.recharge", listed)).toMatchObject({ value: "10", origin: "default" });
    expect(at("domains.cooling.recharge", listed)).toMatchObject({ value: "1", origin: "assumption" });
    expect(at("domains.switch.recharge", listed)).toMatchObject({ value: "0" });
    expect(at("domains.feed.recharge", listed)).toBeUndefined();
  });

  test("reports general defaults", () => {
    expect(at("horizon")).toMatchObject({ value: "1y", origin: "default" });
  });

  test("replaces a default with the user's value, and lists no additional value", () => {
    const overridden = valuesOf(SMALL, { "clusters.prod.hosts.host.network": "1Gbps" });
    expect(at("clusters.prod.hosts.host.network", overridden)).toMatchObject({
      value: "1Gbps",
      origin: "set by you",
    });
    expect(overridden).toHaveLength(values.length);
  });

  test("gives every value of the reference scenario a meaning, and a source unless the user set it", () => {
    for (const { path, origin, source, meaning } of loadScenario("scenarios/opencenter-vsphere.yaml")
      .values) {
      expect(meaning, path).toBeTruthy();
      if (origin !== "set by you") expect(source, path).toBeTruthy();
    }
  });

  test("groups values by section, and lists each path once", () => {
    const sections = values.map(({ section }) => section);
    const runs = sections.filter((section, i) => section !== sections[i - 1]);
    expect(new Set(runs).size).toBe(runs.length);
    expect(new Set(values.map(({ path }) => path)).size).toBe(values.length);
  });
});

test("each name in a scenario is listed with the components that it resolves to", () => {
  const racks = SMALL.replace("net: {kind: network, in: rack-1}", "net: {kind: network, count: 2, in: rack}");
  expect(Object.fromEntries(resolveNames(parseScenario(racks, "s.yaml")))).toMatchObject({
    "domains.rack.needs": "feed-1, feed-2",
    "clusters.prod.hosts.host.needs": "the nearest match for each component: net-1; net-2; ...",
    "services.api.quorum.etcd": "prod/cp-1, prod/cp-2, prod/cp-3",
    "services.web.needs.0": "any 2 of prod/web-1, prod/web-2, prod/web-3, prod/web-4",
    "services.web.needs.1": "api",
  });
  const both = SMALL.replace("50% of web, api", "1 of cp + web, all of web");
  expect(Object.fromEntries(resolveNames(parseScenario(both, "s.yaml")))).toMatchObject({
    "services.web.needs.0": "any 1 of prod/cp-1, ..., prod/web-4 (7)",
    "services.web.needs.1": "all of prod/web-1, prod/web-2, prod/web-3, prod/web-4",
  });
});

test("the default failure rates that are in effect are listed", () => {
  expect(defaultFailureRates(parseScenario(SMALL, "s.yaml"))).toMatchObject([
    { cause: "feed outage", rate: "every 5y", paths: ["domains.feed.failures.outage.mtbf"] },
    { cause: "net outage", rate: "10% a year" },
  ]);
  const old = SMALL.replace(/failures: {from: none.*}}/, "failures: {from: 3x, hardware: none}");
  expect(defaultFailureRates(parseScenario(old, "s.yaml"))).toContainEqual(
    expect.objectContaining({ cause: "host crash", rate: "every 3.33y" }),
  );
  const chosen = SMALL.replace(/failures: {from: none.*}}/, "failures: google-cluster-year");
  expect(defaultFailureRates(parseScenario(chosen, "s.yaml"))).toHaveLength(2);
  expect(defaultFailureRates(parseScenario(`${SMALL}only: script\nscript: []\n`, "s.yaml"))).toEqual([]);
});
