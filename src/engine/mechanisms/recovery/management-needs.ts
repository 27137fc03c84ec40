/**
 * Finds the instances of a cluster, such as a vCenter VM, that the cluster's own management plane depends on.
 * The dependency may be direct, or through services and quorum groups. If losing these instances takes the
 * management plane down, only a person can restart them.
 */

import type { Model } from "../../../model/model.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { directlyNeededComponents } from "../../../model/structure/terms.ts";

/**
 * Returns, for each instance, 1 if it is among the direct or indirect dependencies of its own cluster's
 * management plane.
 */
export function managementDependencyFlags(model: Model): Uint8Array {
  const isNeeded = new Uint8Array(model.instances.length);
  model.clusters.forEach(({ management, instances }) => {
    if (management < 0) return;
    const needed = instancesUnder(model, management);
    for (const instance of instances) if (needed.has(instance)) isNeeded[instance] = 1;
  });
  return isNeeded;
}

/** Returns all instances that `service` depends on, directly or indirectly. */
export function instancesUnder(model: Model, service: number): Set<number> {
  const found = new Set<number>();
  const seen = new Set<string>();
  const open: ComponentRef[] = [{ kind: "service", index: service }];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const key = `${next.kind} ${next.index}`;
    if (seen.has(key)) continue;
    seen.add(key);
    if (next.kind === "instance") found.add(next.index);
    open.push(...neededBy(model, next));
  }
  return found;
}

/**
 * Returns the direct dependencies of a component: the components that a service requires, the members of a
 * quorum group, or the VM that backs a nested host. An instance of a nested cluster depends on the VMs that
 * back the cluster's hosts, and on the cluster's management plane.
 */
function neededBy(model: Model, { kind, index }: ComponentRef): readonly ComponentRef[] {
  switch (kind) {
    case "service":
    case "quorum":
      return directlyNeededComponents(model, { kind, index });
    case "host":
      return instanceOf(model, index);
    case "instance": {
      const { hosts, management } = model.clusters[model.groups[model.instances[index].group].cluster];
      const outer = hosts.flatMap((host) => instanceOf(model, host));
      // In a nested cluster, the hosts are themselves VMs. Its instances can recover only after those VMs and
      // the nested cluster's management plane have recovered.
      return outer.length === 0 ? [] : [...outer, ...serviceOf(management)];
    }
    case "domain":
      return [];
  }
}

/** Returns the VM that backs a nested host as a one-element list, or an empty list for a physical host. */
function instanceOf(model: Model, host: number): ComponentRef[] {
  const { nestedIn } = model.hosts[host];
  return nestedIn === undefined ? [] : [{ kind: "instance", index: nestedIn }];
}

function serviceOf(management: number): ComponentRef[] {
  return management < 0 ? [] : [{ kind: "service", index: management }];
}
