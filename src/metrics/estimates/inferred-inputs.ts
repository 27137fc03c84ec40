/** The migration of runs of formats 1 and 2, which have no resolved.json: it infers their services and rules from their results. */
import type { RunManifest } from "./manifest.ts";
import type { MetricRow } from "./metric-rows.ts";
import type { ResolvedInputs } from "./resolved-inputs.ts";

const RULE_METRIC = "rule_violated_share/";

/** `metrics` are the rows of metrics.arrow, in which services stand in the order of the scenario. */
export function inferredInputs({ objectives }: RunManifest, metrics: readonly MetricRow[]): ResolvedInputs {
  const subjectsOf = (name: string) =>
    metrics.filter(({ metric }) => metric === name).map(({ subject }) => subject);
  const sets = subjectsOf("mean_availability");
  const services = subjectsOf("availability").map((name) => {
    const stated = objectives.filter(({ service }) => service === name);
    const yearly = stated.flatMap(({ availability, longest_s: longest, years }) =>
      years === undefined ? [] : [{ availability, longest, years }],
    );
    const objective = stated.find(({ years }) => years === undefined)?.availability ?? Number.NaN;
    // The members of a set are named after it: tenant-1, tenant-2.
    const set = /^(.+)-\d+$/.exec(name)?.[1];
    return { name, objective, yearly, oneOf: sets.find((candidate) => candidate === set) };
  });
  const rules = metrics
    .filter(({ metric }) => metric.startsWith(RULE_METRIC))
    .map(({ metric }) => ({ name: metric.slice(RULE_METRIC.length) }));
  return { services, rules };
}
