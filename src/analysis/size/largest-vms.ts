/**
 * Checks the largest real VMs of an import against the hosts of a design. The model gives each VM the mean
 * size of its group, so no other check uses their real sizes.
 */
import type { ExportedVmTotal } from "../../scenario/schema/exported.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { gibText, threeDigitNumberText } from "./amounts.ts";
import type { ClusterToSize, HostCountDesign } from "./design.ts";
import { machinesOf, runsVms, type SizedMachine } from "./machines.ts";
import type { FailedSizingCheck } from "./sizing.ts";

/**
 * The factor by which a VM's memory may exceed a host's reported memory, because a host reports slightly less
 * than is installed.
 */
const NOMINAL = 1.01;

/** A resource requirement of one VM, memory or vCPUs, that a single host must satisfy. */
interface Need {
  readonly check: "memory" | "CPU";
  readonly name: string;
  readonly amount: number;
  /** The amount formatted with its unit for messages, such as "64 vCPUs". */
  readonly size: string;
  readonly offeredBy: (machine: SizedMachine) => number;
  readonly offerText: (amount: number) => string;
}

function needsOf({ resolved: { scenario } }: HostCountDesign, sized: ClusterToSize): Need[] {
  const { largest, widest } = scenario.exported?.[sized.name] ?? {};
  const isKept = (vm: ExportedVmTotal | undefined): vm is ExportedVmTotal =>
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
    // A lower bound on the threads per core of today's hosts. It follows from the fact that the VM `widest`
    // runs on them.
    const proven = Math.ceil(vcpus / sized.mostCores);
    needs.push({
      check: "CPU",
      name: widest.name ?? `The widest VM of ${sized.name}`,
      amount: vcpus,
      size: `${threeDigitNumberText(vcpus)} vCPUs`,
      offeredBy: ({ cores, threadsPerCore }) => cores * (threadsPerCore ?? proven),
      offerText: (threads) => `${threeDigitNumberText(threads)} threads. Use larger hosts with --host-cpu`,
    });
  }
  return needs;
}

/**
 * Returns a failed check if some VM is too large for every host of `design`. Adding hosts cannot fix such a
 * failure.
 */
export function failedOversizedVmCheck(
  design: HostCountDesign,
  sized: ClusterToSize,
): FailedSizingCheck | undefined {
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
export function failedLargestVmsCheck(
  design: HostCountDesign,
  sized: ClusterToSize,
): FailedSizingCheck | undefined {
  const machines = machinesOf(design, sized).filter(runsVms);
  for (const { check, name, amount, size, offeredBy } of needsOf(design, sized)) {
    const fitting = machines.filter((machine) => offeredBy(machine) >= amount).length;
    // A VM that fits on every host needs no check here, because the other checks already require a spare
    // host.
    if (fitting <= sized.failures && fitting < machines.length)
      return {
        check,
        vm: name,
        reason: `${name} has ${size}, and fits on only ${formatCountWithNoun(fitting, "host")}.`,
      };
  }
  return undefined;
}
