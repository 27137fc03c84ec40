/** Declares what a gap can mean for a verdict of `whatif`. Every entry of the catalog has one effect. */

/** The reasons why a gap needs no handling as a gap, each with its description for the manual. */
export const HANDLED_EFFECTS = {
  exact: "`whatif` reads the exact fact, or checks it by itself. Only the estate approximates it.",
  "both readings": "`whatif` tries the worst and the best reading, and answers unknown if they disagree.",
  "not checked": "A whole export is absent, so the answer lists a check as not made.",
  cautious: "The assumed reading is the worse one.",
  irrelevant: "The fact cannot change a verdict.",
} as const;

/** The facts that no export shows. Each clause is printed beside a safe verdict. */
export const PREMISES = {
  supplies: "the other hosts keep their power and network",
  omitted: "what the exports omit keeps working",
  witnesses: "each witness is where the import assumes",
  voters: "the unlisted control plane has at least three voters",
  database: "the external database of the control plane is on none of the lost machines",
  mirroring: "vSAN mirrors every VM",
  unused: "the settings that the import does not use have no effect",
  joins: "names and folders join the exports correctly",
  replicas: "one stateless replica carries the load",
  calls: "no service has a hidden call",
  addresses: "storage that matches no exported machine is outside them",
} as const;

/**
 * A gap that makes a verdict unknown. `touches` says for which questions:
 * - `objects`: those that disturb its objects, or all if the objects are not components.
 * - `domains`: those that name any failure domain.
 * - `locations`: those that name a room, zone or site.
 * - `callees`: those in which `--ignore` hides an outage in the namespace of one of its services.
 */
export interface UnknownEffect {
  readonly touches: "objects" | "domains" | "locations" | "callees";
  /** Set if only a failure matters, and no drain. */
  readonly step?: "failure";
  /** True if no export can close the gap, so that the answer offers `--ignore` with the gap's name. */
  readonly isWaivable?: true;
  /** What the verdicts of the other questions rest on. */
  readonly premise?: keyof typeof PREMISES;
}

export type VerdictEffect =
  UnknownEffect | { readonly premise: keyof typeof PREMISES } | keyof typeof HANDLED_EFFECTS;
