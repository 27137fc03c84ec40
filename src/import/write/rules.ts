/**
 * Reduces a cluster's rules to what an instance group can express for each VM: one anti-affinity rule and a
 * set of allowed hosts.
 */
import { addNote, type InventoryHost, type InventoryRule, type Vm } from "../inventory.ts";
import type { ClusterWriteContext } from "./context.ts";
import { sortByName } from "./names.ts";

export interface VmConstraints {
  readonly apart?: InventoryRule;
  /** The hosts that the VM must run on. By default, it can run on any host. */
  readonly hosts?: readonly InventoryHost[];
}

/**
 * Returns the constraints on each VM, and adds notes on the rules that are ignored. Among a VM's
 * anti-affinity rules, a mandatory one takes precedence, and then the one with the most VMs.
 */
export function constraintsOf(context: ClusterWriteContext): Map<Vm, VmConstraints> {
  const { rules, hosts: clusterHosts } = context.cluster;
  const constraints = new Map<Vm, VmConstraints>();
  const [idle, together, softHostRules, unsatisfiable]: InventoryRule[][] = [[], [], [], []];
  const ranked = sortByName(rules, ({ name }) => name).sort(
    (a, b) => Number(b.must) - Number(a.must) || b.vms.length - a.vms.length,
  );
  for (const rule of ranked) {
    if (rule.vms.length < (rule.kind === "on" ? 1 : 2)) idle.push(rule);
    else if (rule.kind === "together") together.push(rule);
    else if (rule.kind === "apart")
      for (const vm of rule.vms) constraints.set(vm, { apart: rule, ...constraints.get(vm) });
    else if (!rule.must) softHostRules.push(rule);
    else {
      const left = rule.vms.map((vm) =>
        (constraints.get(vm)?.hosts ?? clusterHosts).filter((host) => rule.hosts?.includes(host)),
      );
      if (left.some((hosts) => hosts.length === 0)) unsatisfiable.push(rule);
      else
        for (const [i, vm] of rule.vms.entries())
          if (left[i].length < clusterHosts.length)
            constraints.set(vm, { ...constraints.get(vm), hosts: left[i] });
    }
  }
  addNote(context, "left out", [idle, "rule"], (subject) => `${subject} with too few running VMs.`);
  addNote(
    context,
    "left out",
    [together, "VM-VM affinity rule"],
    (subject) => `${subject}. quorate does not model rules that keep VMs together.`,
    { id: "affinity-rules" },
  );
  addNote(
    context,
    "left out",
    [softHostRules, "soft VM-host affinity rule"],
    (subject) => `${subject}. Only mandatory VM-host rules are modeled.`,
    { id: "soft-host-rules", onGroups: [softHostRules.flatMap(({ vms }) => vms), "in"] },
  );
  addNote(
    context,
    "left out",
    [unsatisfiable, "rule"],
    (subject) => `${subject} that no host in the exports satisfies.`,
    { isDecisive: true },
  );
  return constraints;
}

/**
 * Tells the user which imported anti-affinity rules apply to only some of their VMs, because the VMs ended up
 * in different instance groups. `sizes` maps each rule to the number of VMs that it still applies to.
 */
export function noteSplitRules(
  context: ClusterWriteContext,
  sizes: ReadonlyMap<InventoryRule | undefined, number>,
): void {
  const split = context.cluster.rules.filter(
    (rule) => rule.kind === "apart" && rule.vms.length > 1 && sizes.get(rule) !== rule.vms.length,
  );
  addNote(
    context,
    "left out",
    [split.filter((rule) => !sizes.has(rule)), "anti-affinity rule"],
    (subject) => `${subject} whose VMs all have a stronger rule. Each VM keeps only one.`,
    { id: "overlapping-rules" },
  );
  addNote(
    context,
    "rounded",
    [split.filter((rule) => sizes.has(rule)), "rule"],
    (subject) => `Applied ${subject} only partially, because some of the VMs have other rules or roles.`,
    { id: "partial-rules" },
  );
}
