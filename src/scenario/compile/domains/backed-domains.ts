/** Compiles the key `backedBy` of a domain, which names the hosts, VMs or pods that provide it. */
import { dependentHostsByDomain } from "../../../model/dependent-hosts.ts";
import { backingVmOf } from "../../../model/hosts.ts";
import type { ComponentRef } from "../../../model/services.ts";
import type { Compilation } from "../compilation.ts";
import { reachableFrom } from "../reach.ts";

/** Call this after the instances and the names of the real VMs have been added. */
export function addDomainServers(compilation: Compilation): void {
  const { scenario, names, domains } = compilation;
  const backed = Object.entries(scenario.domains ?? {}).filter(([, { backedBy }]) => backedBy !== undefined);
  for (const [name, { backedBy: references = [] }] of backed) {
    const backedBy = references.flatMap(
      (reference) => names.parts(reference, ["host", "instance"], "host, VM or workload") ?? [],
    );
    for (const domain of names.indicesOf(name, ["domain"]))
      domains[domain] = { ...domains[domain], backedBy };
  }
  const dependents = backed.length === 0 ? [] : dependentHostsByDomain(compilation);
  for (const [name] of backed) {
    const path = ["domains", name, "backedBy"];
    const own = names.indicesOf(name, ["domain"]);
    if (own.some((domain) => domains[domain].effect !== "stall" && dependents[domain].length > 0))
      compilation.report(path, '"backedBy" applies only to an array, or to a witness without hosts', true);
    else if (own.some((domain) => isOwnStorage(compilation, domain)))
      compilation.report(
        path,
        `a server of ${JSON.stringify(name)} keeps its own disks there, so it could never restart; give that server another "storage", such as local`,
      );
  }
}

/** Returns whether a server of `array` has its disks on that array, or on another that the array serves. */
function isOwnStorage(compilation: Compilation, array: number): boolean {
  const arraysBeneath = (domain: number): number[] =>
    (compilation.domains[domain].backedBy ?? []).flatMap(({ parts }) =>
      parts.flatMap((server) => arraysOfServer(compilation, server)),
    );
  return [...reachableFrom(arraysBeneath(array), arraysBeneath)].includes(array);
}

function arraysOfServer(compilation: Compilation, { kind, index }: ComponentRef): number[] {
  const { hosts, instances, groups, stores, clusters } = compilation;
  const instance = kind === "instance" ? index : backingVmOf(hosts[index]);
  if (instance === undefined) return [];
  const { store, hangsWithHost, cluster } = groups[instances[instance].group];
  const datastore = stores[store];
  const ofHosts = (hangsWithHost ? clusters[cluster].hosts : []).flatMap((host) =>
    hosts[host].requirements.flatMap(({ effect, domains }) => (effect === "stall" ? domains : [])),
  );
  return [...new Set(ofHosts), ...(datastore?.kind === "external" ? [datastore.domain] : [])];
}
