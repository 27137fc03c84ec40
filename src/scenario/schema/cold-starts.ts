/**
 * Adds the default probability that a management plane, network device or array fails to start after a power
 * loss.
 */
import { CONTROL_PLANE_START_FAILURE_MODE, START_FAILURE_MODE_NAME } from "../../catalog/recovery-tails.ts";
import { type DefaultTree, mergeDefaults } from "../../catalog/sourced-default.ts";
import { isMap, type RawMap, valueAt } from "../paths.ts";
import { DOMAIN_KINDS, domainKindImpliedBy } from "./kinds.ts";
import { managementPlaneOf } from "./management.ts";

/**
 * Returns `defaults` with a cold-start failure mode added to each management plane and failure domain of
 * `scenario` that can have one. `scenario` is parsed but not validated.
 */
export function withColdStartFailureModes(defaults: DefaultTree, scenario: RawMap): DefaultTree {
  const clusters = Object.entries(isMap(scenario.clusters) ? scenario.clusters : {}).filter(
    ([, cluster]) => valueAt(cluster, ["platform"]) !== "plain" && !valueAt(cluster, ["platform", "plain"]),
  );
  if (clusters.length === 0) return defaults;
  const services = clusters.flatMap(([name]) => {
    const plane = managementPlaneOf(name, scenario, defaults);
    return plane === undefined
      ? []
      : [[plane, { failures: { [START_FAILURE_MODE_NAME]: CONTROL_PLANE_START_FAILURE_MODE } }]];
  });
  const domains = Object.entries(isMap(scenario.domains) ? scenario.domains : {}).flatMap(
    ([name, domain]) => {
      if (!isMap(domain) || domain.between !== undefined) return [];
      const canLosePower = (domain.in ?? domain.per ?? domain.needs) !== undefined;
      const failure = DOMAIN_KINDS[String(domain.kind ?? domainKindImpliedBy(name))]?.noStart;
      return canLosePower && failure ? [[name, { failures: { [START_FAILURE_MODE_NAME]: failure } }]] : [];
    },
  );
  return mergeDefaults(defaults, {
    ...(services.length > 0 && { services: Object.fromEntries(services) }),
    ...(domains.length > 0 && { domains: Object.fromEntries(domains) }),
  });
}
