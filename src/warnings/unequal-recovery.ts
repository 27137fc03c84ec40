/** Warns if only some designs of a study restart the instances of a failed host automatically. */
import type { Model } from "../model/model.ts";
import { toWarning, type Warning } from "./warning.ts";

/** Maps the name of each cluster that has VMs to whether it restarts them automatically. */
export type AutomaticRecovery = Readonly<Record<string, boolean>>;

export function automaticRecoveryOf({ clusters }: Model): AutomaticRecovery {
  return Object.fromEntries(
    clusters
      .filter(({ instances, kubernetes }) => instances.length > 0 && kubernetes === undefined)
      .map(({ name, recovery }) => [name, recovery.by === "automatic"]),
  );
}

/**
 * Returns a warning or undefined for each design. A cluster without automatic recovery counts if it has that
 * in another design, or if all clusters of another design have it.
 */
export function unequalRecoveryWarnings(
  designs: readonly (AutomaticRecovery | undefined)[],
): (Warning | undefined)[] {
  const clustersOf = (design: AutomaticRecovery | undefined, isAutomatic: boolean): string[] =>
    Object.entries(design ?? {}).flatMap(([name, has]) => (has === isAutomatic ? name : []));
  const automatic = new Set(designs.flatMap((design) => clustersOf(design, true)));
  const isAnyComplete = designs.some(
    (design) => clustersOf(design, true).length > 0 && clustersOf(design, false).length === 0,
  );
  return designs.map((design) => {
    const parts = clustersOf(design, false).filter((name) => isAnyComplete || automatic.has(name));
    return parts.length === 0 ? undefined : toWarning({ code: "unequal-recovery", parts });
  });
}
