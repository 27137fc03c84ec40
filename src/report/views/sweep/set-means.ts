/** Shows a set of services without an SLO by its mean, because its highest downtime is mostly luck. */
import { designVariantName } from "../../../analysis/sweep/parameters/names.ts";
import type { TotalResult } from "../../../metrics/estimates/result.ts";
import { totalsInRows } from "../../../metrics/estimates/totals.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { HOUR, YEAR } from "../../../text/units.ts";
import type { DesignResult, DesignServiceResult, SweepReportData } from "../../read/sweep.ts";

/**
 * Returns `data` with each member of such a set replaced by the mean of the set. A drill treats the members
 * differently on purpose, so it is unchanged. So is a sweep without totals.
 */
export function withSetMeans<Data extends SweepReportData>(data: Data): Data {
  const { run, designs, metrics = [] } = data;
  if (run.drill) return data;
  const rowsOf = Map.groupBy(data.totals ?? metrics, ({ variant }) => variant);
  const totals = designs.map((design) => totalsInRows(rowsOf.get(designVariantName(design)) ?? []));
  const totalOf = (design: number, set: readonly string[]): TotalResult | undefined =>
    totals[design]
      .filter(
        ({ name, metrics }) =>
          set[0].startsWith(`${name}-`) && metrics.total_services.estimate === set.length,
      )
      .sort((a, b) => b.name.length - a.name.length)[0];
  const hasNoSlo = ({ services }: DesignResult, set: readonly string[]): boolean =>
    services.every(({ name, verdict }) => verdict === undefined || !set.includes(name));
  const sets = (run.service_sets ?? []).filter(
    (set) =>
      !run.pooled_services?.includes(set[0]) &&
      designs.every((design, i) => totalOf(i, set) !== undefined && hasNoSlo(design, set)),
  );
  if (sets.length === 0) return data;
  const setOf = new Map(sets.flatMap((set) => set.map((name) => [name, set])));
  const { recommendation } = run;
  const firstOfDeciding = setOf.get(recommendation?.service ?? "")?.[0];
  return {
    ...data,
    run: {
      ...run,
      pooled_services: [...(run.pooled_services ?? []), ...setOf.keys()],
      ...(recommendation &&
        firstOfDeciding && { recommendation: { ...recommendation, service: firstOfDeciding } }),
    },
    designs: designs.map((design, i) => ({
      ...design,
      services: design.services.map((service) => {
        const set = setOf.get(service.name);
        const total = set && totalOf(i, set);
        return total ? asMeanOf(service, total, run.cost?.period_s ?? YEAR) : service;
      }),
    })),
  };
}

function asMeanOf(
  service: DesignServiceResult,
  { metrics, each }: TotalResult,
  costPeriod: number,
): DesignServiceResult {
  const count = metrics.total_services.estimate;
  const downtime = scaleInterval(metrics.total_downtime_per_year, 1 / count);
  const price = metrics.total_price_per_hour?.estimate;
  return {
    ...service,
    downtime,
    availability: {
      estimate: 1 - downtime.estimate / YEAR,
      lower: 1 - downtime.upper / YEAR,
      upper: 1 - downtime.lower / YEAR,
    },
    causes: each.total_downtime_per_year
      .map(({ of, value }) => ({ cause: of, downtime: value.estimate / count }))
      .filter((cause) => cause.downtime > 0),
    ...(price !== undefined && { outageCost: scaleInterval(downtime, (price / HOUR) * (costPeriod / YEAR)) }),
  };
}
