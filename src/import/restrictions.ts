/**
 * Records on which hosts a VM can run, and why it cannot migrate or restart. Both `import` and `whatif` use
 * these records.
 */
import type { PlatformCheckName } from "../catalog/checks/index.ts";
import type { HostRefusal } from "../catalog/checks/refusal.ts";
import type { HostExclusion, InventoryCluster, InventoryHost, Vm } from "./inventory.ts";
import type { VmFact } from "./vm-fact.ts";

/** A condition that a host must meet to run a VM. */
export interface HostRequirement {
  readonly check: PlatformCheckName;
  readonly refusal: HostRefusal;
  /**
   * Returns whether the host can run the VM, or undefined if the exports do not say. It may return undefined
   * only if `unless` is set.
   */
  readonly accepts: (host: InventoryHost) => boolean | undefined;
  /**
   * The condition under which an undecided host could run the VM. A host is undecided if `accepts` returns
   * undefined for it. See `HostExclusion.unless`.
   */
  readonly unless?: string;
  /**
   * An extra cache key that tells apart requirements that have the same `refusal` but accept different hosts.
   */
  readonly key?: string;
  /**
   * True if a VM may keep running on a host that fails the test, for example after the host got a new taint.
   */
  readonly sparesRunningVms?: boolean;
  readonly only?: HostExclusion["only"];
}

/** Keeps `vm` off the hosts of `cluster` that fail `test`. */
export function restrictVmHosts(cluster: InventoryCluster, vm: Vm, test: HostRequirement): void {
  for (const limit of limitsOf(cluster, test)) {
    const isContradicted =
      limit.unless === undefined &&
      !test.sparesRunningVms &&
      (vm.host ? limit.excluded.has(vm.host) : limit.excluded.size === cluster.hosts.length);
    if (isContradicted) {
      const hosts = vm.host ? `its host ${test.refusal.singular}` : `all hosts ${test.refusal.plural}`;
      const messageSuffix = `runs although ${hosts}, so the exports are inconsistent`;
      addVmRestriction(vm, test.check, "doubt", messageSuffix);
    } else if (!vm.limits?.includes(limit)) vm.limits = [...(vm.limits ?? []), limit];
  }
}

/**
 * Applies a test that the target host of a live migration must pass. If no host other than the VM's current
 * one passes, marks the VM as immovable for the reason `messageSuffix` and returns true. Otherwise, restricts
 * the VM to the hosts that pass. That restriction also applies to restarts, unless `test.only` is set.
 */
export function restrictMigrationTargets(
  cluster: InventoryCluster,
  vm: Vm,
  test: HostRequirement,
  messageSuffix: string,
): boolean {
  const excluded = limitsOf(cluster, test).find(({ unless }) => unless === undefined)?.excluded;
  const isStuck =
    excluded !== undefined && cluster.hosts.every((host) => host === vm.host || excluded.has(host));
  if (isStuck) addVmRestriction(vm, test.check, "immovable", messageSuffix);
  else restrictVmHosts(cluster, vm, test);
  return isStuck;
}

/**
 * Returns up to two exclusions: the hosts that fail `test`, and the hosts for which the exports do not say.
 * The result is cached, because thousands of VMs can have the same test.
 */
function limitsOf({ hosts, facts }: InventoryCluster, test: HostRequirement): readonly HostExclusion[] {
  const { check, refusal, accepts, unless, only, key = "" } = test;
  const identity = `${check}\n${refusal.singular}\n${key}`;
  return facts.limits.getOrInsertComputed(identity, () => {
    const answers = hosts.map(accepts);
    const answering = (answer: boolean | undefined): Set<InventoryHost> =>
      new Set(hosts.filter((_, i) => answers[i] === answer));
    return [
      { check, refusal, excluded: answering(false), only },
      { check, refusal, excluded: answering(undefined), only, unless },
    ].filter(({ excluded }) => excluded.size > 0);
  });
}

/** Records that `check` restricts `vm`. `messageSuffix` follows the VM's name in the message. */
export function addVmRestriction(
  vm: Vm,
  check: PlatformCheckName,
  effect: VmFact["effect"],
  messageSuffix: string,
): void {
  if (vm.facts?.some((fact) => fact.effect === effect && fact.messageSuffix === messageSuffix)) return;
  vm.facts = [...(vm.facts ?? []), { check, effect, messageSuffix }];
}

/** Returns the first of a VM's `facts` that has the given `effect`. */
export function findVmRestriction({ facts }: Vm, effect: VmFact["effect"]): VmFact | undefined {
  return facts?.find((fact) => fact.effect === effect);
}

/**
 * Records which checks of `cluster` cannot run, because the exports lack the sheet or list that they read.
 */
export function recordMissingCheckInputs(
  { facts }: InventoryCluster,
  hasInput: Readonly<Partial<Record<PlatformCheckName, boolean>>>,
): void {
  for (const [check, isExported] of Object.entries(hasInput))
    if (!isExported) facts.missingInputs.add(check as PlatformCheckName);
}
