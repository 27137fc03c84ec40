/**
 * Gives the software of every platform the same assumed failure modes, so that platforms are compared fairly.
 * In a scenario with `platformSoftware`, these modes apply to each management plane and storage layer without
 * failure modes of its own. They are added as defaults, so a scenario can change or remove them.
 */

import { softwareDefault } from "../../catalog/field-data/software-default.ts";
import { ALL_PLATFORMS } from "../../catalog/platforms/index.ts";
import { COLD_START_TRIGGER, START_FAILURE_MODE_NAME } from "../../catalog/recovery-tails.ts";
import { type DefaultTree, isSourcedDefault, mergeDefaults } from "../../catalog/sourced-default.ts";
import { STORAGE_SOFTWARE_DOMAIN_KIND } from "../../model/domains.ts";
import { isMap, type KeyPath, type RawMap, valueAt } from "../paths.ts";
import { DOMAIN_KINDS, domainKindImpliedBy } from "./kinds.ts";
import { managementPlaneOf } from "./management.ts";
import { parseMultiplier } from "./rate-multiplier.ts";
import { UNDESCRIBED_STORAGE } from "./storage.ts";

/** Returns the name of the failure domain that stands for the storage software of `cluster`. */
export function storageSoftwareDomainName(cluster: string): string {
  return `${cluster}-${STORAGE_SOFTWARE_DOMAIN_KIND}`;
}

/**
 * Returns `defaults` with the assumed software failure modes added, if `scenario` enables them. `defaults`
 * must already describe the built-in management planes. The scenario is parsed but not validated.
 */
export function withSoftwareFailureModes(defaults: DefaultTree, scenario: RawMap): DefaultTree {
  const isOn = scenario.platformSoftware ?? firstPathUsingSoftwareDataSet(scenario) !== undefined;
  if (scenario.only !== undefined || isOn !== true) return defaults;
  const services: Record<string, DefaultTree> = {};
  const domains: Record<string, DefaultTree> = {};
  const declared = isMap(scenario.services) ? scenario.services : {};
  const arrays = arraysOf(scenario);
  for (const [name, cluster] of entriesOf(scenario.clusters)) {
    if (!isMap(cluster)) continue;
    const plane = managementPlaneOf(name, scenario, defaults);
    if (plane !== undefined && !hasFailures(declared, plane))
      services[plane] = { failures: softwareDefault.kinds.service };
    if (hasStorageLayer(cluster) && !dependsOnArray(scenario, cluster, arrays))
      domains[storageSoftwareDomainName(name)] = {};
  }
  const added = Object.entries({ services, domains }).filter(([, each]) => Object.keys(each).length > 0);
  return mergeDefaults(defaults, Object.fromEntries(added));
}

function entriesOf(value: unknown): [string, unknown][] {
  return isMap(value) ? Object.entries(value) : [];
}

/** Returns the words of all strings in `value`, which may be a string, a list or a map. */
function wordsIn(value: unknown): string[] {
  if (typeof value === "string") return value.split(/[\s+]+/);
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(wordsIn) : [];
}

/**
 * Returns the path of the first `failures` key that names the data set `software-default`, or undefined if
 * none does. Using that data set turns `platformSoftware` on by default.
 */
export function firstPathUsingSoftwareDataSet(scenario: RawMap): KeyPath | undefined {
  const groups = entriesOf(scenario.clusters).map(([name]) => ["clusters", name, "instances"]);
  return [...groups, ["services"], ["changes"]]
    .flatMap((path) => entriesOf(valueAt(scenario, path)).map(([name]) => [...path, name, "failures"]))
    .find((path) => wordsIn(valueAt(scenario, path)).includes(softwareDefault.name));
}

/**
 * Returns whether `failures` adjusts the assumed failure modes of a service: it is a rate multiplier, or it
 * names one of those modes.
 */
function adjustsDefaults(failures: unknown): boolean {
  if (!isMap(failures)) return parseMultiplier(failures) !== undefined;
  return Object.keys(softwareDefault.kinds.service ?? {}).some((mode) => Object.hasOwn(failures, mode));
}

/**
 * Returns whether the scenario defines its own failure modes for the service `name` or for any service that
 * it needs. Failures at a cold start do not count.
 */
function hasFailures(services: RawMap, name: string): boolean {
  if (adjustsDefaults(valueAt(services, [name, "failures"]))) return false;
  const reached = new Set([name]);
  for (const service of reached) {
    const failures = valueAt(services, [service, "failures"]);
    const isOnlyAtStart =
      isMap(failures) &&
      Object.keys(failures).length > 0 &&
      Object.keys(failures).every(
        (mode) =>
          mode === START_FAILURE_MODE_NAME || valueAt(failures, [mode, "when"]) === COLD_START_TRIGGER,
      );
    if (failures !== undefined && !isOnlyAtStart) return true;
    for (const key of ["needs", "primary", "standbys"])
      for (const word of wordsIn(valueAt(services, [service, key]))) reached.add(word);
  }
  return false;
}

/**
 * Returns whether instances of `cluster` keep their disks in a replicated datastore or in unnamed shared
 * storage. A nested cluster's shared storage belongs to the underlying cluster, so it is not counted again.
 */
function hasStorageLayer(cluster: RawMap): boolean {
  const nameOf = (choice: unknown): unknown => (isMap(choice) ? Object.keys(choice)[0] : choice);
  const platform = ALL_PLATFORMS.find(({ name }) => name === nameOf(cluster.platform));
  if (platform === undefined) return false;
  const byDefault = platform.cluster.storage;
  const ofCluster = cluster.storage ?? (isSourcedDefault(byDefault) ? byDefault.value : undefined);
  const isNested = entriesOf(cluster.hosts).every(([, hosts]) => valueAt(hosts, ["instances"]) !== undefined);
  const layers: unknown[] = [
    "replicated",
    "mirrored",
    ...Object.keys(platform.storage),
    ...(isNested ? [] : ["shared", UNDESCRIBED_STORAGE]),
  ];
  return entriesOf(cluster.instances).some(([, group]) =>
    layers.includes(nameOf(valueAt(group, ["storage"]) ?? ofCluster)),
  );
}

/** Returns the names and kinds of the domains whose failure stalls storage. */
function arraysOf({ domains }: RawMap): Set<string> {
  return new Set(
    entriesOf(domains).flatMap(([name, domain]) => {
      const kind = String(valueAt(domain, ["kind"]) ?? domainKindImpliedBy(name));
      if (Object.hasOwn(DOMAIN_KINDS, kind) && DOMAIN_KINDS[kind].effect === "stall") return [name, kind];
      return wordsIn(valueAt(domain, ["failures"])).includes("hanging") ? [name] : [];
    }),
  );
}

/** Returns whether the hosts of `cluster` depend on one of `arrays`, directly or through a location. */
function dependsOnArray({ domains }: RawMap, cluster: RawMap, arrays: ReadonlySet<string>): boolean {
  const needs = [cluster.hosts, domains].flatMap(entriesOf).map(([, entry]) => valueAt(entry, ["needs"]));
  const names = [...(isMap(cluster.storage) ? [] : [cluster.storage]), ...needs];
  return wordsIn(names).some((word) => arrays.has(word) || arrays.has(word.replace(/-\d+$/, "")));
}
