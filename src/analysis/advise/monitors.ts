/** Measures the downtime of single workloads. A monitor is an added service that needs only one workload. */
import { majoritySize } from "../../model/structure/terms.ts";
import { unusedName } from "./catalog/patches/third-location.ts";
import type { SiteGroup } from "./catalog/site.ts";
import type { PatchedDesign } from "./design.ts";
import { patchAt } from "./patch.ts";

/** A design with an added service for each workload whose downtime is measured. */
export interface DesignWithDowntimeMonitors {
  readonly design: PatchedDesign;
  /**
   * For each workload group, the index in the model's services of its monitor, which is the added service
   * that needs only that group.
   */
  readonly monitors: readonly number[];
}

/** Returns `base` with a monitor for each of `groups`, or undefined if that exceeds a scenario's limits. */
export function withDowntimeMonitors(
  base: PatchedDesign,
  groups: readonly SiteGroup[],
): DesignWithDowntimeMonitors | undefined {
  const taken = base.model.services.map(({ name }) => name);
  const names = groups.map((_, i) => unusedName(`quorate-${i}-monitor`, taken));
  const services = groups.map(({ name, need, votes, instances }, i) => {
    const needed = Math.min(instances.length, Math.max(need, votes ? majoritySize(instances.length) : 1));
    return [names[i], { needs: `${needed} of ${name}`, role: "internal" }];
  });
  const design = base.with(patchAt(["services"], Object.fromEntries(services)));
  return design && { design, monitors: names.map((name) => serviceIndex(design, name)) };
}

function serviceIndex({ model }: PatchedDesign, name: string): number {
  return model.services.findIndex((service) => service.name === name);
}
