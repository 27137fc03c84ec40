/** The one table of the differences between designs that matter. All its values are assumptions. */

interface Threshold {
  /** A difference up to this amount never matters. A rate is per year, or per drill. */
  readonly floor: number;
  /** The floor for designs that differ in more than rebalancing, if it is higher. */
  readonly floorBetweenSites?: number;
  /** Whether `floor` applies to each instance of the design. */
  readonly isPerInstance?: true;
  /** Whether the figure is a rate per year, which a drill scales to its length. */
  readonly isRate?: true;
  /**
   * Set for a harm that rebalancing removes. What remains of it does not matter within `MATERIAL_SHARE` of
   * the harm under the worst setting, up to this amount.
   */
  readonly ceiling?: number;
}

/** A difference in one of the `SIDE_EFFECTS` also has to exceed this share of the figure. */
export const MATERIAL_SHARE = 0.05;

/** Designs that tie are called equivalent only if their estimates are within this share of the highest. */
export const EQUIVALENT_SHARE = 0.2;

/** What a design gains and costs besides its downtime, in the unit of each metric. Lower is better. */
export const SIDE_EFFECTS = {
  update_interval: { floor: 0 },
  chance_of_data_loss: { floor: 1e-4 },
  degraded_per_year: { floor: 60, ceiling: 3600, isRate: true },
  unmet_cpu_share: { floor: 1e-5, floorBetweenSites: 1e-4, ceiling: 1e-4 },
  // Platforms differ by more than one migration per instance in how they drain the same hosts.
  migrations_per_year: { floor: 2, isPerInstance: true, isRate: true },
  rebalancing_evictions_per_year: { floor: 2, isPerInstance: true, isRate: true },
  migration_interruption_per_year: { floor: 1, isPerInstance: true, isRate: true },
  elections_per_year: { floor: 12, isRate: true },
} as const satisfies Record<string, Threshold>;

export type SideEffect = keyof typeof SIDE_EFFECTS;

/** Any difference in cost matters. One in downtime does unless `negligibleDowntimeOf` says otherwise. */
export const TRADED_METRICS = [
  "cost",
  "downtime_per_year",
  "infrastructure_downtime_per_year",
  ...(Object.keys(SIDE_EFFECTS) as SideEffect[]),
] as const;

export type TradedMetric = (typeof TRADED_METRICS)[number];

export function thresholdOf(metric: string): Threshold | undefined {
  return SIDE_EFFECTS[metric as SideEffect];
}

/** The downtime from software counts as the same if it differs by at most this share of all downtime. */
export const SOFTWARE_TOLERANCE = 0.05;
