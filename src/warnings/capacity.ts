/** How much the instances of a cluster can have, what they ask for, and who finds no room where the engine places them. */
import { Simulation } from "../engine/simulation.ts";
import { LOST } from "../engine/state/state.ts";
import type { Cluster } from "../model/clusters.ts";
import type { Model } from "../model/model.ts";

/** What the platform keeps for itself is taken off, and so are hosts that take no instances. */
export interface Capacity {
  readonly name: string;
  readonly platform: string;
  readonly hosts: number;
  readonly cores: number;
  readonly memory_bytes: number;
  /** What the instances have on paper, whether it is reserved or not. */
  readonly asked_vcpus: number;
  readonly asked_memory_bytes: number;
}

/** What the loss of a host costs. */
export interface Loss {
  readonly host: string;
  readonly memory_bytes: number;
  /** So many instances find no room then. */
  readonly homeless: number;
}

export function capacityOf(model: Model, cluster: Cluster): Capacity {
  const hosts = hostsForInstances(model, cluster).map((host) => model.hosts[host]);
  const groups = cluster.instances.map((instance) => model.groups[model.instances[instance].group]);
  return {
    name: cluster.name,
    platform: cluster.platform,
    hosts: hosts.length,
    cores: sum(hosts, ({ cores }) => cores),
    memory_bytes: sum(hosts, ({ memory }) => memory),
    asked_vcpus: sum(groups, ({ cpu }) => cpu),
    asked_memory_bytes: sum(groups, ({ memory }) => memory),
  };
}

/** Hosts on which a must rule lets any of the cluster's instances be; all if there are none. */
export function hostsForInstances({ rules }: Model, { hosts, instances }: Cluster): readonly number[] {
  const own = new Set(instances);
  const pins = rules.filter((rule) => rule.kind === "pin" && rule.must && own.has(rule.instances[0]));
  const pinned = new Set(pins.flatMap((pin) => pin.instances));
  if (pinned.size < own.size || own.size === 0) return hosts;
  return hosts.filter((host) => pins.some(({ allowed }) => allowed[host] === 1));
}

/** Instances that are nowhere at the beginning: the engine found no host for them. */
export function homelessIn(model: Model): number[] {
  const { phase } = new Simulation(model).context.state;
  return model.instances.flatMap((_, instance) => (phase[instance] === LOST ? [instance] : []));
}

/** By cluster, what the loss of its largest host costs; undefined where hosts are instances, or there is one only. */
export function largestLosses(model: Model): (Loss | undefined)[] {
  const largest = model.clusters.map((cluster) => largestOf(model, cluster));
  if (largest.every((host) => host === undefined)) return largest;
  // What is kept free for a lost host is there for what it ran.
  const clusters = model.clusters.map((one) => ({
    ...one,
    admission: { ...one.admission, policy: "none" as const },
  }));
  // All at once: no cluster places instances on the hosts of another.
  const hosts = model.hosts.map((host, i) =>
    largest[host.cluster] === i ? { ...host, joins: model.horizon } : host,
  );
  const homeless = new Set(homelessIn({ ...model, clusters, hosts }));
  return largest.map((host, i) => {
    if (host === undefined) return undefined;
    const { name, memory } = model.hosts[host];
    const own = clusters[i].instances.filter((instance) => homeless.has(instance));
    return { host: name.slice(clusters[i].name.length + 1), memory_bytes: memory, homeless: own.length };
  });
}

function largestOf(model: Model, cluster: Cluster): number | undefined {
  const [first, ...others] = hostsForInstances(model, cluster).filter(
    (host) => model.hosts[host].nestedIn === undefined && model.hosts[host].joins === undefined,
  );
  if (first === undefined || others.length === 0 || cluster.instances.length === 0) return undefined;
  const size = (host: number) => model.hosts[host].memory;
  return others.reduce((most, host) => (size(host) > size(most) ? host : most), first);
}

function sum<T>(all: readonly T[], part: (one: T) => number): number {
  return all.reduce((total, one) => total + part(one), 0);
}
