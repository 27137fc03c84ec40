/** Compares the compiled models of designs to find out in which respects they differ. */

import { hasSameSoftwareExposure, softwareExposureFinder } from "../../model/causes/software.ts";
import { isRebalanced } from "../../model/clusters.ts";
import type { Model } from "../../model/model.ts";
import { siteOf } from "../study/design-summary.ts";

export interface ModelDifferences {
  /**
   * Returns whether every design that has a service with one of `names` exposes it to the same software
   * faults.
   */
  hasSameSoftware(...names: readonly string[]): boolean;
  /** Whether a cluster has the same name and platform in two designs, but different rebalancing policies. */
  readonly changesRebalancing: boolean;
  /** Returns whether the two named designs simulate the same site, apart from its rebalancing. */
  isSameSite(a: string, b: string): boolean;
}

export function modelDifferences(models: readonly Model[]): ModelDifferences {
  const exposures = models.map(softwareExposureFinder);
  const rebalancers = new Map<string, string>();
  const changesRebalancing = models
    .flatMap(({ clusters }) => clusters)
    .some((cluster) => {
      const key = JSON.stringify([cluster.name, cluster.platform]);
      const policy = JSON.stringify(isRebalanced(cluster) && cluster.rebalancing);
      return rebalancers.getOrInsert(key, policy) !== policy;
    });
  const sites = new Map(changesRebalancing ? models.map((model) => [model.name, siteOf(model)]) : []);
  return {
    hasSameSoftware: (...names) => {
      const software = models.flatMap(({ services }, i) => {
        const index = services.findIndex(({ name }) => names.includes(name));
        return index < 0 ? [] : exposures[i](index);
      });
      return software.length > 0 && software.every((other) => hasSameSoftwareExposure(software[0], other));
    },
    changesRebalancing,
    isSameSite: (a, b) => sites.get(a) === sites.get(b),
  };
}
