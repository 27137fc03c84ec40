/**
 * Translates a cluster from the 0.1.0 scenario format to the current one: its hosts, its instances with their
 * placement rules, and platform options.
 */
import { MACHINE_PLATFORMS as CURRENT } from "../../catalog/platforms/index.ts";
import { valueAt } from "../../scenario/paths.ts";
import { lowestClockRate } from "./defaults.ts";
import {
  type FailureOwner,
  hasAgeDependentFailures,
  translateFailureEffect,
  translateFailures,
  translateTimeDistribution,
} from "./failures.ts";
import {
  asMapOrEmpty,
  entriesOfNestedMaps,
  hertzOf,
  hostGroupsOf,
  isMap,
  type OldYamlMap,
  percentageText,
  siValueOf,
  unwrapSingleElement,
  withoutFloatNoise,
  withoutUndefinedValues,
} from "./old.ts";
import type { DomainTranslator } from "./places.ts";
import { type TranslatedStorage, translateStorage } from "./stores.ts";

export interface TranslationContext extends Omit<FailureOwner, "kind"> {
  readonly places: DomainTranslator;
}

/** Translates one cluster from the 0.1.0 scenario format to the current one. */
export function translateCluster(cluster: OldYamlMap, context: TranslationContext): OldYamlMap {
  const { platform, evc, pools, management, rebalancing, admission, placement, proactive, migration } =
    cluster;
  const { hosts, array } = hostsOf(cluster, context);
  const clock = lowestClockRate(asMapOrEmpty(cluster.hosts));
  const disks = translateStorage(cluster, context.places);
  const instances = instancesOf(cluster, clock, disks, context);
  const { cpuOvercommit: cpu, memoryOvercommit: memory } = asMapOrEmpty(placement);
  return withoutUndefinedValues({
    platform,
    management: management ?? "none",
    storage: array ?? disks.ofCluster,
    evc,
    pools: isMap(pools)
      ? Object.fromEntries(entriesOfNestedMaps(pools).map(([pool, spec]) => [pool, poolOf(spec, clock)]))
      : undefined,
    recovery: recoveryOf(cluster),
    rebalancing: rebalancingOf(String(platform), asMapOrEmpty(rebalancing)),
    spare: spareOf(String(platform), asMapOrEmpty(admission)),
    overcommit:
      cpu === undefined && memory === undefined ? undefined : withoutUndefinedValues({ cpu, memory }),
    migration: asMapOrEmpty(migration).enabled === false ? "none" : undefined,
    proactive: asMapOrEmpty(proactive).mode === "off" ? "none" : asMapOrEmpty(proactive).mode,
    hosts,
    instances: Object.keys(instances).length === 0 ? undefined : instances,
  });
}

/** The platforms that keep the disks of instances on the hosts by default. */
const ON_HOSTS = ["harvester", "bare-metal", "kind", "plain"];

/**
 * Translates a cluster's host groups to the current scenario format, and finds the storage array that they
 * share. An unnamed group is called `host`.
 */
function hostsOf(
  { hosts: written, maintenance, platform, storage, instances }: OldYamlMap,
  context: TranslationContext,
): { hosts: OldYamlMap; array: unknown } {
  const { places } = context;
  // In 0.1.0, the failure mode that a bad patch triggers is defined on the hosts. The current format defines
  // that mode on the maintenance rollout, so remove the mode from the hosts.
  const bad = String(asMapOrEmpty(asMapOrEmpty(maintenance).badPatch).failure);
  const groups = hostGroupsOf(asMapOrEmpty(written));
  const dependencies = groups.map(([, spec]) => places.of(spec.in));
  // If all hosts use the same storage array, it becomes the cluster's storage, unless the instances' disks
  // are stored elsewhere.
  const [first] = dependencies;
  const isElsewhere = storage !== undefined || ON_HOSTS.includes(String(platform)) || instances === undefined;
  const isShared =
    !isElsewhere &&
    first.arrays.length === 1 &&
    dependencies.every(({ arrays }) => String(arrays) === String(first.arrays));
  const hosts = groups.map(([name, spec], i): [string, OldYamlMap] => {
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
    } = spec;
    const needs = [...dependencies[i].needs, ...(isShared ? [] : dependencies[i].arrays)];
    const { cores: kept, memory: held } = asMapOrEmpty(reserved);
    const of = (value: unknown) => (value === "instance" && instances !== undefined ? undefined : value);
    return [
      name,
      withoutUndefinedValues({
        count,
        instances,
        cpu: of(cores),
        memory: of(memory),
        network: netBandwidth(network, otherTraffic, platform),
        reserved: reserved === undefined ? undefined : withoutUndefinedValues({ cpu: kept, memory: held }),
        in: unwrapSingleElement(dependencies[i].in),
        needs: unwrapSingleElement(needs),
        start: of(translateTimeDistribution(boot)),
        joins,
        age: hasAgeDependentFailures(spec.failures) ? age : undefined,
        numa,
        hugePages,
        generation,
        failures: translateFailures(without(spec.failures, bad), { ...context, kind: "host" }),
      }),
    ];
  });
  return { hosts: Object.fromEntries(hosts), array: isShared ? first.arrays[0] : undefined };
}

/** Returns the bandwidth of `network` that remains after other traffic takes its `share`. */
function netBandwidth(network: unknown, share: unknown, platform: unknown): unknown {
  if (share === undefined) return network;
  const whole = siValueOf(network ?? (platform === "kind" ? "1Gbps" : "10Gbps"), "bandwidth");
  return `${withoutFloatNoise((whole * (1 - siValueOf(share, "percentage"))) / 1.25e8)}Gbps`;
}

/**
 * Returns a copy of the map `failures`. The copy omits the failure mode `name` if that mode has `lifetime:
 * never`, which means that it occurs only when triggered.
 */
function without(failures: unknown, name: string): unknown {
  return isMap(failures)
    ? Object.fromEntries(
        Object.entries(failures).filter(
          ([key, failure]) => key !== name || asMapOrEmpty(failure).lifetime !== "never",
        ),
      )
    : failures;
}

/** Translates a reservation, converting a CPU amount such as `24GHz` to cores of `clock` hertz. */
function resourcesOf(spec: unknown, clock: number): OldYamlMap | undefined {
  if (!isMap(spec)) return undefined;
  const { cpu, memory } = spec;
  const hertz = hertzOf(cpu);
  return withoutUndefinedValues({
    cpu: hertz === undefined ? cpu : withoutFloatNoise(hertz / clock),
    memory,
  });
}

function poolOf({ shares, reservation }: OldYamlMap, clock: number): OldYamlMap {
  return withoutUndefinedValues({
    shares: shares === "normal" ? undefined : shares,
    reserved: resourcesOf(reservation, clock),
  });
}

function instancesOf(
  { instances, rules, platform }: OldYamlMap,
  clock: number,
  disks: TranslatedStorage,
  { places }: TranslationContext,
): Record<string, Record<string, unknown>> {
  const result = Object.fromEntries(
    entriesOfNestedMaps(instances).map(([name, spec]) => [name, groupOf(spec, platform, clock, disks)]),
  );
  for (const [, rule] of entriesOfNestedMaps(rules)) {
    const { separate, spread, pin, to, strength = "must", maxSkew } = rule;
    const over = places.called(rule.over ?? "host");
    const members = [separate ?? spread ?? pin ?? []].flat().map(String);
    // Skip rules that the current scenario format cannot express. In that format, a placement rule covers
    // exactly one whole instance group, and pinning is always mandatory.
    const hasKey = pin === undefined ? members.length === 1 : strength === "must";
    if (!hasKey || members.some((member) => !Object.hasOwn(result, member))) continue;
    for (const member of members) {
      const group = result[member];
      if (pin !== undefined) group.in = unwrapSingleElement([to].flat());
      else if (spread !== undefined)
        group.spread = withoutUndefinedValues({
          over,
          skew: maxSkew ?? 1,
          strict: strength === "must" ? true : undefined,
        });
      else if (strength === "must") group.apart = over;
      else group.spread = over;
    }
  }
  return result;
}

function groupOf(
  spec: OldYamlMap,
  platform: unknown,
  clock: number,
  disks: TranslatedStorage,
): Record<string, unknown> {
  const {
    count,
    cpu,
    memory,
    reservation,
    pool,
    priority,
    start,
    disk,
    accessMode,
    eviction,
    dedicatedCpu: pinned,
    hugePages,
    cpuClass: generation,
    dirtyRate,
    workingSet,
    demand,
  } = spec;
  return withoutUndefinedValues({
    count,
    cpu,
    memory,
    reserved: resourcesOf(reservation, clock),
    pool,
    priority: priority === "disabled" ? undefined : priority,
    recovery: priority === "disabled" ? "none" : undefined,
    start: translateTimeDistribution(start),
    storage: disks.ofGroup(spec),
    disk,
    eviction,
    migration: accessMode === "ReadWriteOnce" ? "none" : undefined,
    pinned,
    hugePages,
    generation,
    dirtyRate,
    workingSet,
    demand: demandOf(demand, platform),
  });
}

function demandOf(demand: unknown, platform: unknown): unknown {
  if (!isMap(demand)) return undefined;
  const mean = siValueOf(demand.mean ?? "30%", "percentage");
  const swing = mean * siValueOf(demand.daily ?? (platform === "plain" ? "0%" : "40%"), "percentage");
  return swing === 0
    ? percentageText(mean)
    : `${percentageText(mean - swing)}..${percentageText(Math.min(1, mean + swing))}`;
}

/**
 * Maps the 0.1.0 recovery settings to the current scenario keys for vSphere HA. Other platforms have no such
 * keys.
 */
const HA: OldYamlMap = {
  isolationResponse: "isolation",
  storageLoss: "storageLoss",
  respectSeparation: "keepApart",
};

function recoveryOf({ platform, recovery }: OldYamlMap): unknown {
  const { method, by, ...settings } = asMapOrEmpty(recovery);
  const choices = CURRENT.find(({ name }) => name === platform)?.recovery ?? {};
  // Automatic recovery without a method means that pods are rescheduled on other hosts.
  if (method === undefined && by === "automatic" && Object.hasOwn(choices, "reschedule")) return "reschedule";
  // Only the recovery method `none` has the option `autostart`, so `restartOnReturn` is translated only for
  // that method.
  const { restartOnReturn: autostart } = settings;
  if (method === "none" && autostart === true && valueAt(choices, ["none", "settings", "autostart"]))
    return { none: { autostart } };
  const ha = Object.entries(settings).flatMap(([key, value]) =>
    Object.hasOwn(HA, key) ? [[HA[key], value]] : [],
  );
  if (platform === "vsphere" && ha.length > 0) return { ha: Object.fromEntries(ha) };
  return method === "operator" ? "people" : method;
}

/**
 * The name that the current scenario format uses for a platform's VM rebalancer, such as `drs` for vSphere.
 * Platforms missing from this table use the Kubernetes descheduler.
 */
const REBALANCING: OldYamlMap = {
  vsphere: "drs",
  openstack: "watcher",
  proxmox: "ha-auto-rebalance",
  nutanix: "ads",
  "bare-metal": "none",
  kind: "none",
  plain: "none",
};

function rebalancingOf(platform: string, { enabled, threshold, repairsRules }: OldYamlMap): unknown {
  if (enabled === false) return "none";
  // In release 0.1.0, only vSphere used the rebalancing threshold.
  if (threshold !== undefined && platform === "vsphere") return { drs: { threshold } };
  if (enabled === undefined) return undefined;
  const name = String(REBALANCING[platform] ?? "descheduler");
  return repairsRules === true && name === "descheduler" ? { [name]: { topologySpread: true } } : name;
}

/**
 * Translates 0.1.0 admission control to the current scenario key `spare`. In 0.1.0, only vSphere enabled
 * admission control by default. The failover capacity to keep free defaulted to one host on vSphere and
 * Nutanix.
 */
function spareOf(platform: string, admission: OldYamlMap): unknown {
  if (admission.policy === undefined && admission.hosts === undefined) return undefined;
  const { policy = platform === "vsphere" ? "percentage" : "none" } = admission;
  const { hosts = platform === "vsphere" || platform === "nutanix" ? 1 : 0 } = admission;
  if (policy === "none" || hosts === 0) return 0;
  return policy === "percentage" ? hosts : { [String(policy)]: hosts };
}

/**
 * Translates an entry of a 0.1.0 script to the current format. The old keys `slow` and `losesDisks` become
 * part of `effect`.
 */
export function translateScriptEntry({ slow, effect, losesDisks, ...line }: OldYamlMap): OldYamlMap {
  return withoutUndefinedValues({
    ...line,
    effect: translateFailureEffect({ effect, slow, diskLoss: losesDisks === true ? "100%" : undefined }),
  });
}
