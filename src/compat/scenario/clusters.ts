/** Clusters of 0.1.0: hosts, instances with the rules that held for them, and what was chosen of the platform. */
import { effectOf, failuresOf, timeOf } from "./failures.ts";
import { compact, entriesOf, few, isMap, mapOf, type Old } from "./old.ts";
import { kindOf, type Places } from "./places.ts";

export interface Context {
  readonly places: Places;
  readonly crews: readonly string[];
  /** What has no words any more, by path, for a comment at the top. */
  readonly lost: Map<string, unknown>;
}

export function clusterOf(name: string, cluster: Old, context: Context): Old {
  const {
    platform,
    evc,
    pools,
    management,
    storage,
    rebalancing,
    admission,
    placement,
    proactive,
    migration,
  } = cluster;
  const { hosts, array } = hostsOf(cluster, context);
  const clock = Number.parseFloat(String(mapOf(cluster.hosts).clock ?? "2.5GHz"));
  const instances = instancesOf(name, cluster, clock, context);
  const store = storageOf(String(platform), mapOf(storage), instances);
  const { cpuOvercommit: cpu, memoryOvercommit: memory } = mapOf(placement);
  for (const [section, known] of Object.entries({
    migration: ["enabled"],
    placement: ["cpuOvercommit", "memoryOvercommit"],
  })) {
    for (const [key, value] of Object.entries(mapOf(cluster[section]))) {
      if (!known.includes(key)) context.lost.set(`clusters.${name}.${section}.${key}`, value);
    }
  }
  return compact({
    platform,
    management: management ?? "none",
    storage: array ?? store,
    evc,
    pools: isMap(pools)
      ? Object.fromEntries(entriesOf(pools).map(([pool, given]) => [pool, poolOf(given, clock)]))
      : undefined,
    recovery: recoveryOf(name, cluster, context),
    rebalancing: rebalancingOf(String(platform), mapOf(rebalancing)),
    spare: spareOf(mapOf(admission)),
    overcommit: cpu === undefined && memory === undefined ? undefined : compact({ cpu, memory }),
    migration: mapOf(migration).enabled === false ? "none" : undefined,
    proactive: mapOf(proactive).mode,
    hosts,
    instances: Object.keys(instances).length === 0 ? undefined : instances,
  });
}

/** Their disks are on the hosts unless a scenario says otherwise. */
const ON_HOSTS = ["harvester", "bare-metal", "kind", "plain"];

/** Hosts always have a name now; those without were called `host`. */
function hostsOf(
  { hosts: written, maintenance, platform, storage, instances }: Old,
  { places, crews }: Context,
): { hosts: Old; array: unknown } {
  const { groups, ...common } = mapOf(written);
  // What a change sets off is said at the change.
  const bad = String(mapOf(mapOf(maintenance).badPatch).failure);
  const all = isMap(groups)
    ? entriesOf(groups).map(([name, own]): [string, Old] => [name, { ...common, ...own }])
    : [["host", common] as [string, Old]];
  const hanging = all.map(([, given]) => places.of(given.in));
  // All are on one array: so is the cluster, unless its disks are elsewhere.
  const [first] = hanging;
  const isElsewhere = storage !== undefined || ON_HOSTS.includes(String(platform)) || instances === undefined;
  const isOne =
    !isElsewhere &&
    first.arrays.length === 1 &&
    hanging.every(({ arrays }) => String(arrays) === String(first.arrays));
  const hosts = all.map(([name, given], i): [string, Old] => {
    const {
      count,
      cores,
      memory,
      reserved,
      network,
      boot,
      joins,
      age,
      instances,
      otherTraffic,
      numaNodes: numa,
      hugePages,
      cpuClass: generation,
    } = given;
    const needs = [...hanging[i].needs, ...(isOne ? [] : hanging[i].arrays)];
    const { cores: kept, memory: held } = mapOf(reserved);
    const of = (value: unknown) => (value === "instance" ? undefined : value);
    return [
      name,
      compact({
        count,
        instances,
        cpu: of(cores),
        memory: of(memory),
        network: withoutOthers(network, otherTraffic),
        reserved: reserved === undefined ? undefined : compact({ cpu: kept, memory: held }),
        in: few(hanging[i].in),
        needs: few(needs),
        start: of(timeOf(boot)),
        joins,
        age,
        numa,
        hugePages,
        generation,
        failures: failuresOf(without(given.failures, bad), "host", crews),
      }),
    ];
  });
  return { hosts: Object.fromEntries(hosts), array: isOne ? first.arrays[0] : undefined };
}

/** What other traffic leaves of a network, which was 10 Gb/s unless said. */
function withoutOthers(network: unknown, share: unknown): unknown {
  if (share === undefined) return network;
  const left = 1 - Number.parseFloat(String(share)) / 100;
  return String(network ?? "10Gbps").replace(/^[\d.]+/, (all) =>
    String(Number((Number(all) * left).toPrecision(12))),
  );
}

function without(failures: unknown, name: string): unknown {
  return isMap(failures)
    ? Object.fromEntries(Object.entries(failures).filter(([key]) => key !== name))
    : failures;
}

/** `24GHz` were so many cores of this clock. */
function resourcesOf(given: unknown, clock: number): Old | undefined {
  if (!isMap(given)) return undefined;
  const { cpu, memory } = given;
  return compact({
    cpu: typeof cpu === "string" ? Number((Number.parseFloat(cpu) / clock).toPrecision(12)) : cpu,
    memory,
  });
}

function poolOf({ shares, reservation }: Old, clock: number): Old {
  return compact({
    shares: shares === "normal" ? undefined : shares,
    reserved: resourcesOf(reservation, clock),
  });
}

function instancesOf(
  cluster: string,
  { instances, rules, storage }: Old,
  clock: number,
  { lost }: Context,
): Record<string, Record<string, unknown>> {
  const result = Object.fromEntries(
    entriesOf(instances).map(([name, given]) => [name, groupOf(given, clock, mapOf(storage))]),
  );
  for (const [name, rule] of entriesOf(rules)) {
    const { separate, spread, pin, to, strength = "must", maxSkew } = rule;
    const over = levelOf(rule.over ?? "host");
    const members = [separate ?? spread ?? pin ?? []].flat().map(String);
    // Rules among several groups, or to be together, have no words.
    if (
      rule.together !== undefined ||
      (pin === undefined && members.length > 1) ||
      members.some((member) => result[member] === undefined)
    ) {
      lost.set(`clusters.${cluster}.rules.${name}`, rule);
      continue;
    }
    for (const member of members) {
      const group = result[member];
      if (pin !== undefined) group.in = few([to].flat());
      else if (spread !== undefined)
        group.spread = compact({ over, skew: maxSkew ?? 1, strict: strength === "must" ? true : undefined });
      else if (strength === "must") group.apart = over;
      else group.spread = over;
    }
  }
  return result;
}

export function groupOf(given: Old, clock: number, stores: Old): Record<string, unknown> {
  const {
    count,
    cpu,
    memory,
    reservation,
    pool,
    priority,
    start,
    storage,
    disk,
    accessMode,
    eviction,
    dedicatedCpu: pinned,
    hugePages,
    cpuClass: generation,
    dirtyRate,
    demand,
  } = given;
  const external = mapOf(stores[String(storage)]).domain;
  return compact({
    count,
    cpu,
    memory,
    reserved: resourcesOf(reservation, clock),
    pool,
    priority: priority === "disabled" ? undefined : priority,
    recovery: priority === "disabled" ? "none" : undefined,
    start: timeOf(start),
    storage:
      external ??
      (storage === "ephemeral" ? "empty" : stores[String(storage)] === undefined ? storage : undefined),
    disk,
    eviction,
    migration: accessMode === "ReadWriteOnce" ? "none" : undefined,
    pinned,
    hugePages,
    generation,
    dirtyRate,
    demand: demandOf(demand),
  });
}

/** What instances or copies are kept apart over. */
function levelOf(level: unknown): unknown {
  return level === "host" ? level : kindOf({ level });
}

function demandOf(demand: unknown): unknown {
  if (!isMap(demand)) return undefined;
  const mean = Number.parseFloat(String(demand.mean ?? "30%"));
  const swing = (mean * Number.parseFloat(String(demand.daily ?? "40%"))) / 100;
  const share = (value: number) => `${Number(value.toPrecision(6))}%`;
  return swing === 0 ? share(mean) : `${share(mean - swing)}..${share(mean + swing)}`;
}

/** Products for disks on the hosts; of other platforms it is Ceph. */
const STORES: Old = { vsphere: "vsan", harvester: "longhorn", nutanix: "aos" };

/** The store on the hosts, if there is one. */
function storageOf(platform: string, stores: Old, instances: Old): unknown {
  const [store] = entriesOf(stores).filter(([, { domain }]) => domain === undefined);
  if (Object.keys(instances).length === 0) return undefined;
  // Its own store is the default now.
  if (store === undefined) return platform === "nutanix" ? "shared" : undefined;
  const [name, { replicas: copies, witnesses, over, rebuildAfter: awaits, restore }] = store;
  const isOwn = name === (STORES[platform] ?? "ceph");
  return {
    [isOwn ? name : "replicated"]: compact({
      copies,
      // Of two copies a third piece would vote unless told not to.
      witness: witnesses || (!isOwn && copies === 2 ? 0 : undefined),
      apart: over === undefined ? undefined : levelOf(over),
      awaits,
      rebuild: timeOf(restore),
    }),
  };
}

/** What vSphere HA was told; other platforms have no words for it. */
const HA: Old = {
  isolationResponse: "isolation",
  storageLoss: "storageLoss",
  respectSeparation: "keepApart",
};

function recoveryOf(cluster: string, { platform, recovery }: Old, { lost }: Context): unknown {
  const { method, by, ...settings } = mapOf(recovery);
  // Pods that are made anew elsewhere.
  if (method === undefined && by === "automatic") return "reschedule";
  const ha: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(settings)) {
    if (platform === "vsphere" && HA[key] !== undefined) ha[String(HA[key])] = value;
    else lost.set(`clusters.${cluster}.recovery.${key}`, value);
  }
  if (Object.keys(ha).length > 0) return { [String(method ?? "ha")]: ha };
  return method === "operator" ? "people" : method;
}

/** What rebalances on each platform; on others it is the descheduler. */
const REBALANCING: Old = {
  vsphere: "drs",
  openstack: "watcher",
  proxmox: "ha-auto-rebalance",
  nutanix: "ads",
  "bare-metal": "none",
  plain: "none",
};

function rebalancingOf(platform: string, { enabled, threshold, repairsRules }: Old): unknown {
  if (enabled === false) return "none";
  // Other platforms did not use it.
  if (threshold !== undefined && platform === "vsphere") return { drs: { threshold } };
  if (enabled === undefined) return undefined;
  const name = String(REBALANCING[platform] ?? "descheduler");
  return repairsRules === true && name === "descheduler" ? { [name]: { topologySpread: true } } : name;
}

function spareOf({ policy, hosts }: Old): unknown {
  if (policy === "none") return 0;
  return policy === "dedicated" || policy === "slots" ? { [policy]: hosts ?? 1 } : hosts;
}

/** Lines of the script; disks that a host loses are an effect. */
export function scriptLine({ slow, effect, losesDisks, ...line }: Old): Old {
  return compact({
    ...line,
    effect: effectOf({ effect, slow, diskLoss: losesDisks === true ? "100%" : undefined }),
  });
}
