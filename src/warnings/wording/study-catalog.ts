/** Defines the wording of the warnings about a batch, a comparison or a sweep as a whole. See catalog.ts. */

import { formatCount, formatCountWithNoun, formatWholePercent } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { formatRoughValue, moneyScale } from "../../text/format/rough.ts";

type Names = readonly string[];

export interface UnequalCapacityFigures {
  /**
   * The main reason why installed capacity is unusable: dedicated controller hosts, or the platform's reserve
   * on each host.
   */
  readonly reason: "control plane" | "overhead";
  readonly resource: "CPU" | "memory";
  /**
   * The fraction by which the usable capacity is below that of the best design with the same or less
   * hardware.
   */
  readonly shortfall: number;
  readonly hosts: number;
  readonly usable_hosts: number;
}

export const STUDY_WARNINGS = {
  "unequal-capacity": {
    description:
      "A platform leaves a design at least 5 % less capacity than another has on no more hardware. A reserve on each host counts only if the instances have more vCPUs than there are cores, or need over half the memory.",
    message: (_: Names, { reason, resource, shortfall, hosts, usable_hosts }: UnequalCapacityFigures) =>
      (reason === "control plane"
        ? `The control plane takes ${hosts - usable_hosts} of ${hosts} hosts, so `
        : "The platform reserves a part of each host, so ") +
      `instances have ${formatWholePercent(shortfall)} less ${resource} than in other designs. ` +
      "To compare at equal capacity, add hosts.",
  },
  "unequal-recovery": {
    description: "Only some designs restart the VMs of a failed host automatically.",
    message: (clusters: Names) =>
      `Unlike in other designs, no HA restarts the VMs of ${formatAbridgedNameList(clusters, 3, " and ")}, so their ` +
      "downtime rests on response and repair times. To compare like with like, set `recovery`, or change the platform with `translate`.",
  },
  "unshared-outage-costs": {
    description: "The total costs leave out a priced service that only some designs have.",
    message: (
      services: Names,
      { cost, currency, design }: { cost: number; currency: string; design: string },
    ) =>
      `Only some designs have ${names(services)}, so the total costs leave out those outages.` +
      (cost > 0
        ? ` They cost most in ${design}, at ${formatRoughValue(cost, moneyScale(currency), 3)}.`
        : ""),
  },
  "inputs-without-column": {
    description: "The designs differ in more inputs than `designs.arrow` has columns.",
    message: (_: Names, { inputs, columns }: { inputs: number; columns: number }) =>
      `The designs differ in ${formatCount(inputs)} inputs. designs.arrow has the ${columns} that most designs have, and each run's resolved.json has all.`,
  },
};

export const SWEEP_WARNINGS = {
  "sweep-interrupted": {
    description: "The sweep was stopped early.",
    message: (
      _: Names,
      { designs, complete, partial = 0 }: { designs: number; complete?: number; partial?: number },
    ) =>
      complete === undefined
        ? "The sweep was interrupted before the selection was decided."
        : `The sweep was interrupted with ${formatCount(complete)} of ${formatCount(designs)} designs ` +
          `complete and ${formatCount(partial)} partly simulated.`,
  },
  "sweep-ignores-yearly-slos": {
    description: "An earlier release ignored SLOs with `years`.",
    message: (services: Names) =>
      `A sweep ignores SLOs that set "years", as specified for ${names(services)}. ` +
      "To evaluate them, use quorate run or quorate compare.",
  },
  "sweep-omits-services": {
    description: "A service with an SLO is missing from some designs.",
    message: (services: Names, { unmet }: { readonly unmet: number }) =>
      `Only some designs have ${names(services)}, whose results are in sweep.arrow. Their SLOs count, ` +
      `and ${unmet === 0 ? "are met" : `are missed or undecided in ${formatCountWithNoun(unmet, "design")}`}. ` +
      "A service is compared only if it has the same name in all designs.",
  },
  "unpriced-designs": {
    description: "Only some designs have costs, or a price of downtime.",
    message: (designs: Names) =>
      `The ranking by cost omits design${designs.length > 1 ? "s" : ""} ${names(designs)}, because only the others have costs or a price of downtime. Add those.`,
  },
  "skipped-baseline": {
    description: "A complete scenario of a folder was left out, because others include it.",
    message: (files: Names) =>
      `The results omit ${names(files)}, which other scenarios include. To add a file, give its path after the folder.`,
  },
  "sweep-without-sensitivity": {
    description: "Too few replications for sensitivity analysis.",
    message: (_: Names, { minimum }: { replications: number; minimum: number }) =>
      `Sensitivity analysis requires at least ${formatCountWithNoun(minimum, "replication")} per design. Increase --replications.`,
  },
};

function names(services: Names): string {
  return formatAbridgedNameList(services, 3, " and ");
}
