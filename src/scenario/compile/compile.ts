/** From a scenario that was read to the model the engine runs: names become indices, groups become single things. */

import { applyLegacy } from "../../compat/scenario/apply/apply.ts";
import { infrastructureOf } from "../../model/infrastructure.ts";
import type { Model } from "../../model/model.ts";
import { withoutRandomFaults } from "../../model/without-random-faults.ts";
import type { Resolved } from "../load/load.ts";
import { scenarioError } from "../load/problems.ts";
import type { Cluster as Given } from "../schema/clusters.ts";
import type { Scenario } from "../schema/scenario.ts";
import { checkExtremes } from "../uncertainty/extremes.ts";
import { valueIn } from "../uncertainty/ranges.ts";
import { compileChanges } from "./changes.ts";
import { Compilation } from "./compilation.ts";
import { areApart } from "./controllers.ts";
import { compileCost } from "./cost.ts";
import { addDomains } from "./domains.ts";
import { groupsOf } from "./groups.ts";
import { addHosts } from "./hosts.ts";
import { addInstances } from "./instances.ts";
import { checkJoining } from "./joining.ts";
import { Limits, TooLarge } from "./limits.ts";
import { checkNesting } from "./nesting.ts";
import { compileCrews } from "./people.ts";
import { numberOf } from "./per.ts";
import { compileOutages } from "./recorded-outages.ts";
import { addBeginnings, compileRules } from "./rules.ts";
import { compileScript } from "./script.ts";
import { addServices, finishedServices, serviceNames } from "./services.ts";
import { addSharedFailures } from "./shared-failures.ts";
import { addStandbys } from "./standbys.ts";
import { compileStore, storesOf, witnessOf } from "./stores.ts";
import { addTriggers } from "./triggers.ts";

const ONLY = { script: withoutRandomFaults, infrastructure: infrastructureOf };

/** Compiles a scenario. ScenarioError with everything that does not fit together, with positions in the file. */
export function compile(resolved: Resolved): Model {
  const model = compileAsRead(resolved);
  if (resolved.ranges.length === 0) return model;
  checkExtremes(resolved, compiled);
  const inputs = resolved.ranges
    .filter((range, i, all) => all.findIndex(({ input }) => input === range.input) === i)
    .map((range) => ({ name: range.input, range: range.text, middle: String(valueIn(range, 0.5, 3)) }));
  return { ...model, unknowns: { inputs, written: resolved.asWritten } };
}

/** The same as if its ranges were known to have the numbers that they were read with. */
export function compileAsRead(resolved: Resolved): Model {
  // A copy made in one go has objects of few shapes, which the engine reads up to five times as fast.
  return structuredClone(compiled(resolved).model);
}

/** What the names in a scenario stand for, by path: `domains.rack.needs` is feed-1 and feed-2. ScenarioError as `compile`. */
export function namesIn(resolved: Resolved): ReadonlyMap<string, string> {
  return compiled(resolved).compilation.meanings();
}

function compiled(resolved: Resolved): { model: Model; compilation: Compilation } {
  const { scenario, source } = resolved;
  try {
    const limits = sizesOf(scenario);
    const compilation = new Compilation(scenario, limits);
    const stopIfWrong = () => {
      if (compilation.findings.length > 0) throw scenarioError(source, compilation.findings);
    };
    checkFrame(compilation, scenario);
    stopIfWrong();
    checkNesting(compilation);
    stopIfWrong();
    const model = assemble(compilation, resolved);
    stopIfWrong();
    return { model: scenario.only === undefined ? model : ONLY[scenario.only](model), compilation };
  } catch (error) {
    throw error instanceof TooLarge ? scenarioError(source, [error.finding]) : error;
  }
}

function checkFrame(compilation: Compilation, scenario: Scenario): void {
  const { clusters, horizon, warmUp } = scenario;
  if (warmUp >= horizon) compilation.report(["warmUp"], "the warm-up must be shorter than the horizon");
  for (const [name, given] of Object.entries(scenario.domains ?? {}))
    if (numberOf(scenario, given) === 0)
      compilation.report(
        ["domains", name, "in"],
        '"in" creates no domains; specify at least one, as in {rack-1: 2}',
      );
  if (Object.keys(clusters).length === 0)
    compilation.report(["clusters"], "a scenario needs at least one cluster");
}

/** Counts the things of a scenario before any is made. Throws TooLarge. */
function sizesOf(scenario: Scenario): Limits {
  const { clusters, domains = {}, services = {} } = scenario;
  const limits = new Limits();
  for (const [name, { count = 1 }] of Object.entries(services))
    limits.take("services", count, ["services", name]);
  for (const [cluster, { hosts, instances = {} }] of Object.entries(clusters)) {
    const path = ["clusters", cluster];
    limits.take("clusters", 1, path);
    for (const [name, given] of Object.entries(hosts))
      if (given.instances === undefined)
        limits.take("hosts", numberOf(scenario, given), [...path, "hosts", name]);
    for (const [name, { count, per }] of Object.entries(instances)) {
      const times = per === undefined ? 1 : (services[per]?.count ?? 1);
      limits.take("groups of instances", times, [...path, "instances", name]);
      limits.take("instances", count * times, [...path, "instances", name]);
    }
  }
  for (const [name, given] of Object.entries(domains))
    limits.take("domains", numberOf(scenario, given), ["domains", name]);
  return limits;
}

function assemble(compilation: Compilation, { name, scenario, record, legacy }: Resolved): Model {
  addDomains(compilation);
  for (const [cluster, given] of Object.entries(scenario.clusters)) addCluster(compilation, cluster, given);
  const complete = legacy && applyLegacy(compilation, legacy);
  for (const cluster of compilation.clusters.keys()) addRulesAndStores(compilation, cluster);
  addServices(compilation);
  addSharedFailures(compilation);
  addTriggers(compilation);
  addStandbys(compilation);
  const changes = compileChanges(compilation);
  const script = compileScript(compilation);
  const traces = compileOutages(compilation, record);
  const assembled: Model = {
    name,
    title: scenario.title ?? name,
    horizon: scenario.horizon,
    warmUp: scenario.warmUp,
    // Load follows the hours of the day.
    causes: compilation.causes,
    domains: compilation.domains,
    hosts: compilation.hosts,
    processes: compilation.processes,
    commonCauses: compilation.commonCauses,
    ...changes,
    script,
    traces,
    crews: compileCrews(compilation),
    clusters: compilation.clusters,
    groups: compilation.groups,
    instances: compilation.instances,
    rules: compilation.rules,
    stores: compilation.stores,
    quorums: compilation.quorums,
    services: finishedServices(compilation),
    cost: compileCost(compilation),
  };
  const model = complete?.(assembled) ?? assembled;
  checkJoining(compilation);
  return model;
}

function addCluster(compilation: Compilation, name: string, given: Given): void {
  const hosts = addHosts(compilation, name, given);
  const instances = addInstances(compilation, name, given, hosts);
  const path = ["clusters", name];
  const { policies, on, management = "none" } = given;
  const { admission } = policies;
  if (admission.policy !== "none" && hosts.length > 0 && admission.hosts >= hosts.length)
    compilation.report(
      [...path, "spare"],
      `spare capacity must be less than the number of hosts (${hosts.length}), but is ${admission.hosts}; add hosts, or specify spare: 0`,
    );
  const services = serviceNames(compilation);
  if (management !== "none" && !services.includes(management))
    compilation.reportUnknown([...path, "management"], "service", management, ["none", ...services]);
  compilation.clusters.push({
    name,
    platform: on.name,
    hosts,
    instances,
    pools: Object.keys(given.pools ?? {}).map((pool) => ({ name: pool })),
    management: services.indexOf(management),
    ...policies,
    // Who was measured as people's is theirs, whoever they are.
    isStartedByCrew: compilation.hasResponse(0) && given.recovery.values.takes === undefined,
  });
}

/** Rules and stores need all hosts to be there: they have a place for each host of the model. */
function addRulesAndStores(compilation: Compilation, cluster: number): void {
  const { scenario, names } = compilation;
  const { name, hosts, instances } = compilation.clusters[cluster];
  const given = scenario.clusters[name];
  const carriers = names.indicesOf(`${name}/controllers`, ["host"]);
  const controllers = areApart(given, carriers.length, hosts.length) ? carriers : [];
  const all = { cluster: name, hosts, closed: controllers };
  const stores = storesOf(given, names).map((storage) => ({
    storage,
    witness: witnessOf(compilation, all, storage),
  }));
  const voters = stores.flatMap(({ witness }) => (witness?.kind === "host" ? [witness.index] : []));
  const scope = { ...all, closed: [...controllers, ...voters] };
  let next = 0;
  for (const group of groupsOf(scenario, name)) {
    const members = instances.slice(next, next + group.given.count);
    next += members.length;
    compilation.rules.push(...compileRules(compilation, scope, group, members));
    addBeginnings(compilation, scope, group, members);
  }
  for (const { storage, witness } of stores) {
    const store = compileStore(compilation, scope, cluster, storage, witness);
    compilation.stores.push(store);
    if (store.kind === "external" && compilation.reachedOver.has(store.domain))
      compilation.report(
        storage.path,
        `${JSON.stringify(storage.name)} depends on a network, which is supported only for the storage of a whole cluster; specify storage: ${storage.name} on the cluster`,
      );
  }
}
