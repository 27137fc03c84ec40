/** What something else set off in 0.1.0, common causes and mistakes in maintenance, is a failure with a `chance` now. */
import { timeOf } from "./failures.ts";
import { compact, entriesOf, isMap, mapOf, type Old } from "./old.ts";

/** Puts those that the current language can express into a scenario that is otherwise translated. */
export function addSetOff(old: Old, scenario: Old): void {
  for (const [name, cause] of entriesOf(old.commonCauses)) {
    const { when, hits, probability: chance = "100%", spread, mtbf } = cause;
    const { cluster, domain, group, in: place, failure } = mapOf(hits);
    const owners = domain === undefined ? hostsOf(scenario, cluster, group) : domainOf(scenario, domain);
    const after = timeOf(spread);
    const change = isMap(when)
      ? { chance, when: nameOf(when), after }
      : { hits: { shocks: { mtbf, chance } } };
    if (place === undefined && (isMap(when) || (mtbf !== undefined && after === undefined)))
      changeFailure(owners, String(failure), name, change);
  }
  for (const [cluster, { maintenance }] of entriesOf(old.clusters)) {
    const { mistake } = mapOf(maintenance);
    if (!isMap(mistake)) continue;
    const { probability: chance, failure, of } = mistake;
    const [when] = entriesOf(scenario.changes).find(([, { to }]) => [to].flat().includes(cluster)) ?? [];
    const isOfHost = of === "host" || of === "another-host";
    const owners = isOfHost ? hostsOf(scenario, cluster) : domainOf(scenario, of);
    const change = compact({ chance, when, hits: of === "another-host" ? "another" : undefined });
    if (when !== undefined) changeFailure(owners, String(failure), "mistake", change);
  }
}

/**
 * What is set off is a failure of its own beside the one it was, unless that never came by itself; shocks belong to the one there
 * is. Nothing changes if the scenario does not describe that failure.
 */
function changeFailure(owners: readonly Old[], failure: string, name: string, change: Old): void {
  const known = owners.map(({ failures }) => mapOf(failures)[failure]);
  if (known.length === 0 || !known.every((one) => isMap(one) && (one.repair ?? one.mttr) !== undefined))
    return;
  owners.forEach(({ failures }, i) => {
    const { repair, mttr, by, effect, lifetime } = mapOf(known[i]);
    const isOwn = change.chance !== undefined;
    (failures as Record<string, unknown>)[isOwn && lifetime !== "never" ? name : failure] = isOwn
      ? compact({ ...change, repair, mttr, by, effect })
      : { ...mapOf(known[i]), hits: mapOf(known[i]).hits ?? change.hits };
  });
}

function hostsOf(scenario: Old, cluster: unknown, group?: unknown): Old[] {
  const groups = entriesOf(mapOf(mapOf(scenario.clusters)[String(cluster)]).hosts);
  return groups.filter(([name]) => group === undefined || name === group).map(([, hosts]) => hosts);
}

function domainOf(scenario: Old, domain: unknown): Old[] {
  return entriesOf(scenario.domains).flatMap(([name, given]) => (name === domain ? [given] : []));
}

function nameOf({ domain, cluster, group }: Old): string {
  return domain === undefined ? [cluster, ...(group === undefined ? [] : [group])].join("/") : String(domain);
}
