/** What the rules of a cluster ask of each VM, as far as a group of instances can say it: to be apart by one rule, and on some hosts. */
import { type Host, noteOn, type Rule, type Vm } from "../inventory.ts";
import type { Frame } from "./frame.ts";
import { byName } from "./names.ts";

export interface Bounds {
  readonly apart?: Rule;
  /** It must be on one of these; on any unless given. */
  readonly hosts?: readonly Host[];
}

/** Notes the rules that are left out. Of several that keep a VM apart the one that must hold counts, then the largest. */
export function boundsOf(frame: Frame): Map<Vm, Bounds> {
  const { rules, hosts: all } = frame.cluster;
  const bounds = new Map<Vm, Bounds>();
  const [idle, together, wishes, nowhere]: Rule[][] = [[], [], [], []];
  const ranked = byName(rules, ({ name }) => name).sort(
    (a, b) => Number(b.must) - Number(a.must) || b.vms.length - a.vms.length,
  );
  for (const rule of ranked) {
    if (rule.vms.length < (rule.kind === "on" ? 1 : 2)) idle.push(rule);
    else if (rule.kind === "together") together.push(rule);
    else if (rule.kind === "apart")
      for (const vm of rule.vms) bounds.set(vm, { apart: rule, ...bounds.get(vm) });
    else if (!rule.must) wishes.push(rule);
    else {
      const left = rule.vms.map((vm) =>
        (bounds.get(vm)?.hosts ?? all).filter((host) => rule.hosts?.includes(host)),
      );
      if (left.some((hosts) => hosts.length === 0)) nowhere.push(rule);
      else
        for (const [i, vm] of rule.vms.entries())
          if (left[i].length < all.length) bounds.set(vm, { ...bounds.get(vm), hosts: left[i] });
    }
  }
  noteOn(frame, "left out", [idle, "rule"], (some) => `${some} with too few running VMs.`);
  noteOn(
    frame,
    "left out",
    [together, "VM-VM affinity rule"],
    (some) => `${some}. quorate does not model rules that keep VMs together.`,
  );
  noteOn(
    frame,
    "left out",
    [wishes, "soft VM-host affinity rule"],
    (some) => `${some}. Only mandatory VM-host rules are modeled.`,
  );
  noteOn(frame, "left out", [nowhere, "rule"], (some) => `${some} that no host in the exports satisfies.`);
  return bounds;
}

/** Notes the rules whose VMs are not all in one group. `sizes`: by rule, that of a group which it keeps apart. */
export function noteSplitRules(frame: Frame, sizes: ReadonlyMap<Rule | undefined, number>): void {
  const split = frame.cluster.rules.filter(
    (rule) => rule.kind === "apart" && rule.vms.length > 1 && sizes.get(rule) !== rule.vms.length,
  );
  noteOn(
    frame,
    "rounded",
    [split, "rule"],
    (some) => `Applied ${some} only partially, because some of the VMs have other rules or roles.`,
  );
}
