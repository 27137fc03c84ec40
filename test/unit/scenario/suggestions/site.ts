/**
 * A valid scenario that uses most keys of the language, and helpers that return the errors and warnings for
 * modified copies of it.
 */

import { parse } from "yaml";
import {
  compile,
  type Problem,
  parseScenario,
  parseVariants,
  runAllOrThrowProblems,
  ScenarioError,
} from "../../../../src/scenario/index.ts";
import { applyOverrides } from "../../../../src/scenario/load/overrides.ts";
import type { RawMap } from "../../../../src/scenario/paths.ts";
import { singlePointWarnings } from "../../../../src/warnings/single-points/single-point-warnings.ts";
import { uncertainCallWarnings } from "../../../../src/warnings/uncertain-calls.ts";
import { scenarioWarnings } from "../../../../src/warnings/warnings.ts";

export const SITE = parse(`
title: A site
horizon: 2y
warmUp: 1d
people:
  engineers: {count: 2, hours: Mon..Fri 08:00..18:00, response: 10m, onCall: 1h, alarms: shop, cost: 90 kEUR/y}
domains:
  room: {failures: {outage: {afr: 2%, mttr: 4h, by: engineers}}}
  feed: {count: 2}
  ups: {needs: feed-1, lasts: 10m, recharge: 10}
  rack: {count: 2, in: room, needs: 1 of feed + ups}
  switch: {count: 1, per: rack, start: 2m..5m}
  cooling: {in: room}
  core-switch: {count: 2}
  array-a: {needs: 1 of core-switch}
  array-b: {failures: {outage: {mtbf: 10y, repair: {median: 1h, p95: 8h}}}}
  small-site: {}
clusters:
  prod:
    platform: vsphere
    storage: array-a
    recovery: {ha: {isolation: power-off}}
    rebalancing: drs
    spare: 1
    overcommit: {cpu: 4}
    pools: {gold: {shares: high}}
    hosts:
      esx:
        count: 4
        cpu: 32
        memory: 512GiB
        network: 25Gbps
        in: rack
        needs: [switch, cooling]
        failures:
          from: 2x
          crash: {mtbf: 2y, repair: 20m, effect: down, hits: {beta: 10%, among: rack}}
          surge: {chance: 5%, when: feed, repair: 1d}
          wear: {lifetime: 5y, renewed: patches, repair: {gamma: {shape: 2, mean: 3h}}}
    instances:
      db: {count: 3, cpu: 2, memory: 8GiB, apart: host, pool: gold, storage: array-b, priority: high}
      web: {count: 4, spread: rack, in: room, demand: 20%..40%}
      node: {count: 2, cpu: 8, memory: 32GiB, storage: {vsan: {copies: 2, witness: small-site}}}
      app: {per: tenant}
  inner:
    platform: plain
    management: shop
    hosts: {worker: {instances: prod/node}}
    instances: {web: {cpu: 1, memory: 1GiB}}
changes:
  patches: {to: prod, every: 30d, takes: 20m, blocked: wait}
services:
  api: {quorum: {etcd: db}, objective: 99.9%, downtime: 1 kEUR/h}
  shop: {needs: [50% of prod/web, api], failures: software-default}
  tenant: {count: 2, needs: app}
script:
  - {at: 10d, fail: rack-1, for: 4h}
  - {at: 20d, maintain: prod/esx-01}
`) as RawMap;

const log = (part: string, last: string) =>
  `host,start,end\n${part},2020-01-01T00:00:00Z,2020-01-01T01:00:00Z\n${part},${last}T00:00:00Z,${last}T01:00:00Z\n`;

export const FILES = {
  "outages.csv": log("prod/esx-01", "2023-01-01"),
  "short.csv": log("prod/esx-01", "2020-03-01"),
  "strangers.csv": log("NAME", "2023-01-01"),
  "esx07.csv": log("esx07", "2023-01-01"),
};

/** Abbreviations for the start of a path. */
const PATHS: Readonly<Record<string, string>> = {
  PROD: "clusters.prod",
  ESX: "clusters.prod.hosts.esx",
  FAILURES: "clusters.prod.hosts.esx.failures",
  WEB: "clusters.prod.instances.web",
};

/**
 * Returns a copy of `scenario` with `changes` applied. `changes` is the inside of a YAML flow map from paths
 * to values, and null removes a key.
 */
export function changed(scenario: RawMap, changes: string): RawMap {
  return applyOverrides(scenario, overridesOf(changes));
}

export function overridesOf(changes: string): RawMap {
  const entries = Object.entries(parse(`{${changes}\n}`, { merge: true }) as RawMap);
  const byPath = entries.map(([path, value]) => [path.replace(/^[A-Z]+\b/, (name) => PATHS[name]), value]);
  return Object.fromEntries(byPath);
}

function errorsIn(scenario: RawMap): readonly Problem[] {
  // Overrides are validated like a file and avoid parsing YAML, but they cannot contain variants or empty
  // keys.
  const needsText = scenario.variants !== undefined || Object.values(scenario).includes(null);
  try {
    const scenarios = needsText
      ? parseVariants(JSON.stringify(scenario), "s.yaml")
      : [parseScenario("{}", "s.yaml", scenario, FILES)];
    runAllOrThrowProblems(scenarios.map((resolved) => () => compile(resolved)));
    return [];
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
}

/** Caches the errors of each scenario, because many suggestions lead to the same scenario. */
const ERRORS = new Map<string, readonly Problem[]>();

/** The errors that `quorate validate` reports, for the scenario and its variants. */
export function errorsOf(scenario: RawMap): readonly Problem[] {
  const key = JSON.stringify(scenario);
  const errors = ERRORS.get(key) ?? errorsIn(scenario);
  ERRORS.set(key, errors);
  return errors;
}

/** The warnings about a scenario that has no errors. */
export function warningsOf(scenario: RawMap): readonly Problem[] {
  const resolved = parseScenario("{}", "s.yaml", scenario, FILES);
  const model = compile(resolved);
  const position = { file: "s.yaml", line: 1, column: 1, path: "" };
  const downtimes = model.services.map(() => 60);
  const unlocated = [
    ...singlePointWarnings(model),
    ...uncertainCallWarnings(model, downtimes, [...downtimes.keys()], undefined),
  ];
  return [
    ...scenarioWarnings(resolved, model),
    ...unlocated.map(({ code, message }) => ({ ...position, code, message })),
  ];
}
