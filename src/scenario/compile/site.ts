/** Compiles the site of a scenario: its domains, hosts, instances, placement rules and datastores. */

import type { Cluster } from "../../model/clusters.ts";
import type { Datastore } from "../../model/datastores.ts";
import { clustersOutermostFirst } from "../../model/structure/nesting.ts";
import { COPIES_MAX } from "../copy-names.ts";
import { isRestartResponseTimeStated } from "../load/task-response.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import { storageSoftwareDomainName } from "../schema/platform-software.ts";
import type { Scenario } from "../schema/scenario.ts";
import { withAvailabilityZones } from "./availability-zones.ts";
import { clusterRulesOf, withoutForbiddenPlaces } from "./cluster-rules.ts";
import { Compilation } from "./compilation.ts";
import { areControllersDedicated, controllerHosts, votingOnlyHosts } from "./controllers.ts";
import { tooManyCopies } from "./copies.ts";
import { declaredItemCount } from "./counts.ts";
import { dedupeRequirements } from "./dependencies.ts";
import { addDomains } from "./domains/domains.ts";
import { withoutImpossibleRebuilds } from "./full-datastores.ts";
import { instanceGroupsOf, serviceCountOf } from "./groups.ts";
import { addHosts } from "./hosts.ts";
import { addInstances } from "./instances.ts";
import { hasDaemonSets, withDaemonSetReplicaCounts } from "./kubernetes/daemon-sets.ts";
import { ModelSizeLimiter } from "./limits.ts";
import { hostsMounting } from "./mounts.ts";
import { checkClusterNesting } from "./nesting.ts";
import { ASSUMED_RESPONSE_SECONDS } from "./people.ts";
import { compilePreferences } from "./preferences.ts";
import { addAffinityGroups, addInitialPlacement, compilePlacementRules, requireHostsAt } from "./rules.ts";
import { serviceNames } from "./services/services.ts";
import { compileDatastore, datastoresOfCluster, datastoreWitnessLocation } from "./stores.ts";

/** Returns an empty compilation of a scenario whose size and basic structure are valid. */
export function beginCompilation(scenario: Scenario): Compilation {
  const compilation = checkedCompilationOf(scenario);
  if (!hasDaemonSets(scenario)) return compilation;
  // A DaemonSet's size depends on the number of nodes, but instances are numbered before any cluster is
  // built. A preliminary pass therefore counts the nodes.
  addSite(compilation);
  compilation.stopIfInvalid();
  return checkedCompilationOf(withDaemonSetReplicaCounts(compilation));
}

function checkedCompilationOf(scenario: Scenario): Compilation {
  const compilation = new Compilation(scenario, checkSizes(scenario));
  checkBasics(compilation, scenario);
  compilation.stopIfInvalid();
  checkClusterNesting(compilation);
  compilation.stopIfInvalid();
  return compilation;
}

/** Returns a compilation of the domains of a scenario without their links, which may have errors. */
export function compileLocations({ domains = {}, ...others }: Scenario): Compilation {
  const unlinked = Object.entries(domains).filter(([, { between }]) => between === undefined);
  const scenario = { ...others, domains: Object.fromEntries(unlinked) };
  const compilation = new Compilation(scenario, checkSizes(scenario));
  addDomains(compilation);
  return compilation;
}

export function addSite(compilation: Compilation): void {
  addDomains(compilation);
  for (const [name, spec] of Object.entries(compilation.scenario.clusters))
    addCluster(compilation, name, spec);
}

function checkBasics(compilation: Compilation, scenario: Scenario): void {
  const { clusters, horizon, warmUp = 0 } = scenario;
  if (warmUp >= horizon) compilation.report(["warmUp"], "the warm-up must be shorter than the horizon");
  for (const [name, spec] of Object.entries(scenario.domains ?? {}))
    if (declaredItemCount(scenario, spec) === 0)
      compilation.report(
        ["domains", name, "in"],
        '"in" creates no domains; specify at least one, as in {rack-1: 2}',
      );
  for (const { per, hosts } of Object.values(clusters))
    for (const group of per === undefined ? [] : Object.values(hosts))
      if (group.per !== undefined)
        compilation.report(
          group.per.path,
          'the hosts of a cluster with "per" cannot have it too; use "count" and "in"',
          true,
        );
  if (Object.keys(clusters).length === 0)
    compilation.report(["clusters"], "a scenario needs at least one cluster");
}

/**
 * Counts the components of a scenario before any is created. Throws a ModelTooLargeError if there are too
 * many.
 */
function checkSizes(scenario: Scenario): ModelSizeLimiter {
  const { clusters, domains = {}, services = {} } = scenario;
  const limits = new ModelSizeLimiter();
  for (const [name, { per }] of Object.entries(services)) {
    const count = serviceCountOf(scenario, name);
    if (per !== undefined && count > COPIES_MAX) throw tooManyCopies(per.path, count);
    limits.take("services", count, ["services", name]);
  }
  for (const [cluster, { hosts, instances = {} }] of Object.entries(clusters)) {
    const path = ["clusters", cluster];
    limits.take("clusters", 1, path);
    for (const [name, spec] of Object.entries(hosts))
      if (spec.instances === undefined)
        limits.take("hosts", declaredItemCount(scenario, spec), [...path, "hosts", name]);
    for (const [name, { count, per }] of Object.entries(instances)) {
      const times = per === undefined ? 1 : serviceCountOf(scenario, per);
      limits.take("groups of instances", times, [...path, "instances", name]);
      limits.take("instances", count * times, [...path, "instances", name]);
    }
  }
  for (const [name, spec] of Object.entries(domains))
    limits.take("domains", declaredItemCount(scenario, spec), ["domains", name]);
  return limits;
}

export function addRulesAndDatastores(compilation: Compilation): void {
  const stores: Datastore[][] = [];
  for (const cluster of clustersOutermostFirst(compilation)) stores[cluster] = addRules(compilation, cluster);
  compilation.stores.push(
    ...stores.flat().map((store, i) => withoutImpossibleRebuilds(compilation, store, i)),
  );
}

function addCluster(compilation: Compilation, name: string, spec: ClusterSpec): void {
  const hosts = addHosts(compilation, name, spec);
  addDatastoreSoftware(compilation, name, hosts);
  const instances = addInstances(compilation, name, spec, hosts);
  const path = ["clusters", name];
  const { policies, on, management = "none" } = spec;
  const admission = admissionOf(compilation, name, spec, hosts);
  if (admission.policy !== "none" && hosts.length > 0 && admission.hosts >= hosts.length)
    compilation.report(
      [...path, "spare"],
      `spare capacity must be less than the number of hosts (${hosts.length}), but is ${admission.hosts}; add hosts, or specify spare: 0`,
    );
  const { copies } = compilation;
  const plane = { name: management, path: [...path, "management"] };
  const managedBy = copies.resolve(copies.services, plane, copies.around(copies.placeAt(path)));
  if (management !== "none" && managedBy === undefined)
    compilation.reportUnknown(plane.path, "service", management, ["none", ...serviceNames(compilation)]);
  compilation.clusters.push({
    name,
    platform: on.name,
    hosts,
    instances,
    pools: Object.keys(spec.pools ?? {}).map((pool) => ({ name: pool })),
    management: managedBy ?? -1,
    ...policies,
    admission,
    ...(spec.overcommit.used !== undefined && { usedMemoryLimit: spec.overcommit.used }),
    ...(spec.overload !== "none" && { overload: spec.overload }),
    isResponseMeasured: isRestartResponseTimeStated(spec),
    assumedResponse: ASSUMED_RESPONSE_SECONDS,
  });
}

/** Returns the admission control of a cluster, with any failover hosts that the scenario names. */
function admissionOf(
  compilation: Compilation,
  cluster: string,
  { spare, policies: { admission } }: ClusterSpec,
  hosts: readonly number[],
): Cluster["admission"] {
  if (typeof spare === "number" || typeof spare.dedicated !== "object") return admission;
  const scope = { cluster, hosts, closed: [] };
  const named = new Set(spare.dedicated.flatMap((name) => requireHostsAt(compilation, scope, name)));
  return { ...admission, hosts: named.size, failoverHosts: [...named] };
}

/**
 * Makes the storage of `clusterHosts` depend on the cluster's storage software, if the scenario models that
 * software as a domain.
 */
function addDatastoreSoftware(
  { domains, hosts, names }: Compilation,
  cluster: string,
  clusterHosts: readonly number[],
): void {
  for (const domain of names.indicesOf(storageSoftwareDomainName(cluster), ["domain"])) {
    const requirement = { effect: domains[domain].effect, need: 1, domains: [domain] };
    for (const host of clusterHosts)
      hosts[host] = {
        ...hosts[host],
        requirements: dedupeRequirements([...hosts[host].requirements, requirement]),
      };
  }
}

/**
 * Adds the placement rules of a cluster, and returns its datastores. Call this after the hosts of all
 * clusters have been added, because both hold arrays with an entry for every host of the model.
 */
function addRules(compilation: Compilation, cluster: number): Datastore[] {
  const { scenario, names } = compilation;
  const { name, hosts, instances } = compilation.clusters[cluster];
  const spec = scenario.clusters[name];
  const controlPlaneHosts = names.indicesOf(`${name}/controllers`, ["host"]);
  const controllers = areControllersDedicated(spec, controlPlaneHosts.length, hosts.length)
    ? controlPlaneHosts
    : [];
  const baseScope = { cluster: name, hosts, closed: controllers };
  const stores = datastoresOfCluster(spec, names).map((storage) => ({
    storage,
    witness: datastoreWitnessLocation(compilation, baseScope, storage),
  }));
  const ofStores = stores.flatMap(({ witness }) => (witness?.kind === "host" ? [witness.index] : []));
  const witnessHosts = [
    ...ofStores,
    ...votingOnlyHosts(names, name, spec).filter((host) => !ofStores.includes(host)),
  ];
  const scope = { ...baseScope, closed: [...controllers, ...witnessHosts] };
  const roles = { controllers: controllerHosts(names, name, spec), witnesses: witnessHosts };
  compilation.clusters[cluster] = { ...compilation.clusters[cluster], ...roles };
  let next = 0;
  const ofGroups = instanceGroupsOf(scenario, name).map((owner) => {
    const members = instances.slice(next, next + owner.spec.count);
    next += members.length;
    return { owner, members, storage: owner.spec.storage ?? spec.storage };
  });
  const ruled = [...ofGroups, ...clusterRulesOf(compilation, name)];
  const written = ruled.map(({ owner }) => owner);
  const owners = spec.policies.placement.needsZones
    ? withAvailabilityZones(compilation, scope, written)
    : written;
  const all = owners.flatMap((owner, i) => {
    const { members } = ruled[i];
    const mounts = i < ofGroups.length ? hostsMounting(compilation, scope, ofGroups[i].storage) : undefined;
    const rules = compilePlacementRules(compilation, scope, owner, members, mounts);
    const preferences = compilePreferences(compilation, scope, owner, members, rules);
    addInitialPlacement(compilation, scope, owner, members);
    return [...rules, ...preferences];
  });
  for (const rule of spec.rules === undefined ? all : withoutForbiddenPlaces(all))
    compilation.rules.push(rule);
  addAffinityGroups(compilation, name, instances);
  return stores.map(({ storage, witness }) => {
    const store = compileDatastore(compilation, scope, cluster, storage, witness);
    if (store.kind === "external" && compilation.arrayNetworks.has(store.domain))
      compilation.report(
        storage.path,
        `${JSON.stringify(storage.name)} depends on a network, which is supported only for the storage of a whole cluster; specify storage: ${storage.name} on the cluster`,
      );
    return store;
  });
}
