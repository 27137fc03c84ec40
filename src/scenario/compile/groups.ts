/** Groups of instances as they are after those that exist for each of several services were written out. */
import type { Instances } from "../schema/instances.ts";
import type { Scenario } from "../schema/scenario.ts";

export interface Group {
  readonly name: string;
  /** What it was written under. */
  readonly key: string;
  readonly given: Instances;
}

/** `tenant`, or with a count `tenant-1`, `tenant-2`, ... */
export function singleServices({ services = {} }: Scenario, name: string): string[] {
  const count = services[name]?.count;
  return count === undefined ? [name] : Array.from({ length: count }, (_, i) => `${name}-${i + 1}`);
}

/** In the order in which they are written; those of one service after those of the one before. */
export function groupsOf(scenario: Scenario, cluster: string): Group[] {
  const all = Object.entries(scenario.clusters[cluster].instances ?? {});
  return all.flatMap(([key, given], i): Group[] => {
    const { per } = given;
    if (per === undefined) return [{ name: key, key, given }];
    const alike = all.filter(([, other]) => other.per === per);
    if (alike[0][0] !== all[i][0]) return [];
    return singleServices(scenario, per).flatMap((service) =>
      alike.map(([name, one]) => ({ name: `${service}-${name}`, key: name, given: one })),
    );
  });
}
