/**
 * Infers the services and placement rules of a stored run from its results, for results folders of format
 * version 1 or 2, which have no resolved.json.
 */
import type { RunManifest } from "./manifest.ts";
import type { MetricRow } from "./metric-rows.ts";
import type { ResolvedInputs } from "./resolved-inputs.ts";

const RULE_METRIC = "rule_violated_share/";

/**
 * Reconstructs the services and placement rules of a run that was stored without resolved.json. `metrics` are
 * the rows of the run's metrics.arrow, which lists services in scenario order.
 */
export function reconstructResolvedInputs(
  { objectives }: RunManifest,
  metrics: readonly MetricRow[],
): ResolvedInputs {
  const subjectsOf = (name: string) =>
    metrics.filter(({ metric }) => metric === name).map(({ subject }) => subject);
  const sets = subjectsOf("mean_availability");
  const services = subjectsOf("availability").map((name) => {
    const stated = objectives.filter(({ service }) => service === name);
    const yearly = stated.flatMap(({ availability, longest_s: longest, years }) =>
      years === undefined ? [] : [{ availability, longest, years }],
    );
    const objective = stated.find(({ years }) => years === undefined)?.availability ?? Number.NaN;
    // The services in a set of identical services are named after the set, as in tenant-1 and tenant-2.
    const set = /^(.+)-\d+$/.exec(name)?.[1];
    return { name, objective, yearly, oneOf: sets.find((candidate) => candidate === set) };
  });
  const rules = metrics
    .filter(({ metric }) => metric.startsWith(RULE_METRIC))
    .map(({ metric }) => ({ name: metric.slice(RULE_METRIC.length) }));
  return { services, rules };
}
