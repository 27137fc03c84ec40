/**
 * Checks the largest real VMs of an import against the hosts of a design. The model gives each VM the mean
 * size of its group, so no other check uses their real sizes.
 */
import type { ExportedTotal } from "../../scenario/schema/exported.ts";
import { pluralize } from "../../text/format/format.ts";
import { amountText, gibText } from "./amounts.ts";
import type { HostDesign, SizedCluster } from "./design.ts";
import { type Machine, machinesOf, runsVms } from "./machines.ts";
import type { FailedCheck } from "./sizing.ts";

/** A host reports slightly less memory than is installed, so a VM may exceed that figure by this factor. */
const NOMINAL = 1.01;

/** A resource requirement of one VM, memory or vCPUs, that a single host must satisfy. */
interface Need {
  readonly check: "memory" | "CPU";
  readonly name: string;
  readonly amount: number;
  /** The amount in words. */
  readonly size: string;
  readonly offeredBy: (machine: Machine) => number;
  readonly offerText: (amount: number) => string;
}

function needsOf({ resolved: { scenario } }: HostDesign, sized: SizedCluster): Need[] {
  const { largest, widest } = scenario.exported?.[sized.name] ?? {};
  const isKept = (vm: ExportedTotal | undefined): vm is ExportedTotal =>
    vm !== undefined && vm.keep !== false;
  const needs: Need[] = [];
  if (isKept(largest)) {
    // On a platform that overcommits memory, a VM may be as large as its host. Otherwise it must fit into
    // what the platform leaves free.
    const overcommits = scenario.clusters[sized.name].overcommit.memory > 1;
    needs.push({
      check: "memory",
      name: largest.name ?? `The largest VM of ${sized.name}`,
      amount: largest.memory ?? 0,
      size: gibText(largest.memory ?? 0),
      offeredBy: ({ memory, free }) => (overcommits ? memory * NOMINAL : free.memory),
      offerText: (bytes) =>
        `${gibText(overcommits ? bytes / NOMINAL : bytes)}. Use larger hosts with --host-memory`,
    });
  }
  if (isKept(widest)) {
    const vcpus = widest.cpu ?? 0;
    // The VM runs on today's hosts, so they must have at least this many threads per core.
    const proven = Math.ceil(vcpus / sized.mostCores);
    needs.push({
      check: "CPU",
      name: widest.name ?? `The widest VM of ${sized.name}`,
      amount: vcpus,
      size: `${amountText(vcpus)} vCPUs`,
      offeredBy: ({ cores, threadsPerCore }) => cores * (threadsPerCore ?? proven),
      offerText: (threads) => `${amountText(threads)} threads. Use larger hosts with --host-cpu`,
    });
  }
  return needs;
}

/** Returns the check that fails at any number of hosts, because no host of `design` can hold some VM. */
export function oversizedVm(design: HostDesign, sized: SizedCluster): FailedCheck | undefined {
  const machines = machinesOf(design, sized).filter(runsVms);
  for (const { check, name, amount, size, offeredBy, offerText } of needsOf(design, sized)) {
    const most = machines.reduce((best, machine) => Math.max(best, offeredBy(machine)), 0);
    if (amount > most)
      return {
        check,
        vm: name,
        reason: `${name} has ${size}, but a host offers at most ${offerText(most)}.`,
      };
  }
  return undefined;
}

/**
 * Checks that each of the largest VMs still fits on some host after the number of host failures that the
 * cluster must survive.
 */
export function checkLargestVmsFit(design: HostDesign, sized: SizedCluster): FailedCheck | undefined {
  const machines = machinesOf(design, sized).filter(runsVms);
  for (const { check, name, amount, size, offeredBy } of needsOf(design, sized)) {
    const fitting = machines.filter((machine) => offeredBy(machine) >= amount).length;
    // A VM that fits on every host needs no check here, because the other checks already require a spare
    // host.
    if (fitting <= sized.failures && fitting < machines.length)
      return {
        check,
        vm: name,
        reason: `${name} has ${size}, and fits on only ${pluralize(fitting, "host")}.`,
      };
  }
  return undefined;
}
