/**
 * Translates the common causes and operator errors of a 0.1.0 scenario into triggered failure modes, which
 * have the scenario key `chance`.
 */
import { translateTimeDistribution } from "./failures.ts";
import { asMapOrEmpty, entriesOfNestedMaps, isMap, type OldYamlMap, withoutUndefinedValues } from "./old.ts";

/**
 * Translates failures that another event triggers, such as a common cause or maintenance, from the 0.1.0
 * scenario `old` and adds them to `scenario`. Skips those that the current format cannot express.
 */
export function addTriggeredFailures(old: OldYamlMap, scenario: OldYamlMap): void {
  for (const [name, cause] of entriesOfNestedMaps(old.commonCauses)) {
    const { when, hits, probability: chance = "100%", spread, mtbf } = cause;
    const { cluster, domain, group, in: place, failure } = asMapOrEmpty(hits);
    const owners = domain === undefined ? hostsOf(scenario, cluster, group) : domainOf(scenario, domain);
    const after = translateTimeDistribution(spread);
    const change = isMap(when)
      ? { chance, when: nameOf(when), after }
      : { hits: { shocks: { mtbf, chance } } };
    if (place === undefined && (isMap(when) || (mtbf !== undefined && after === undefined)))
      changeFailure(owners, String(failure), name, change);
  }
  for (const [cluster, { maintenance }] of entriesOfNestedMaps(old.clusters)) {
    const { mistake } = asMapOrEmpty(maintenance);
    if (!isMap(mistake)) continue;
    const { probability: chance, failure, of } = mistake;
    const [when] =
      entriesOfNestedMaps(scenario.changes).find(([, { to }]) => [to].flat().includes(cluster)) ?? [];
    const isOfHost = of === "host" || of === "another-host";
    const owners = isOfHost ? hostsOf(scenario, cluster) : domainOf(scenario, of);
    const change = withoutUndefinedValues({
      chance,
      when,
      hits: of === "another-host" ? "another" : undefined,
    });
    if (when !== undefined) changeFailure(owners, String(failure), "mistake", change);
  }
}

/**
 * Adds a triggered or common-cause failure, described by `change`, to each component in `owners`. Does
 * nothing unless they all have a failure mode named `failure` with a repair time.
 * - Triggered (`change` has a `chance`): adds a mode called `name`, which copies its repair settings and
 *   effect from `failure`. If `failure` never occurs on its own (`lifetime: never`), it is overwritten
 *   instead.
 * - Common cause (no `chance`): gives `failure` the setting `change.hits`, which says which components fail
 *   together.
 */
function changeFailure(
  owners: readonly OldYamlMap[],
  failure: string,
  name: string,
  change: OldYamlMap,
): void {
  const known = owners.map(({ failures }) => asMapOrEmpty(failures)[failure]);
  if (known.length === 0 || !known.every((mode) => isMap(mode) && (mode.repair ?? mode.mttr) !== undefined))
    return;
  owners.forEach(({ failures }, i) => {
    const { repair, mttr, by, effect, lifetime } = asMapOrEmpty(known[i]);
    const isTriggered = change.chance !== undefined;
    (failures as Record<string, unknown>)[isTriggered && lifetime !== "never" ? name : failure] = isTriggered
      ? withoutUndefinedValues({ ...change, repair, mttr, by, effect })
      : { ...asMapOrEmpty(known[i]), hits: asMapOrEmpty(known[i]).hits ?? change.hits };
  });
}

function hostsOf(scenario: OldYamlMap, cluster: unknown, group?: unknown): OldYamlMap[] {
  const groups = entriesOfNestedMaps(asMapOrEmpty(asMapOrEmpty(scenario.clusters)[String(cluster)]).hosts);
  return groups.filter(([name]) => group === undefined || name === group).map(([, hosts]) => hosts);
}

function domainOf(scenario: OldYamlMap, domain: unknown): OldYamlMap[] {
  return entriesOfNestedMaps(scenario.domains).flatMap(([name, spec]) => (name === domain ? [spec] : []));
}

function nameOf({ domain, cluster, group }: OldYamlMap): string {
  return domain === undefined ? [cluster, ...(group === undefined ? [] : [group])].join("/") : String(domain);
}
