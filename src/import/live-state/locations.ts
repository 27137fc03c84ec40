/**
 * Makes each failure domain a target that a `whatif` question can name, and reports the hosts whose location
 * the exports omit.
 */
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { mostSimilarName } from "../../text/nearest.ts";
import {
  type HostLocationAndSupplies,
  type Inventory,
  type InventoryHost,
  NESTED_LOCATION_LEVELS,
} from "../inventory.ts";
import type { EstateLayout } from "../write/estate.ts";
import type { LiveSiteDraft } from "./draft.ts";

const NAMES_MAX = 3;

export function addFailureDomainTargets(
  draft: LiveSiteDraft,
  { clusters, domains, names }: EstateLayout,
  inventory: Inventory,
): void {
  const indexOf = new Map(
    clusters.flatMap(({ name, source }) =>
      source.hosts
        .filter(({ isAssumed }) => !isAssumed)
        .map((host) => [host, draft.hostNamed(name, names.of(host))]),
    ),
  );
  const all = [...indexOf.keys()];
  const unmatched = unmatchedRows(inventory, all);
  const domainNamed = new Map(draft.model.domains.map(({ name }, domain) => [name, domain]));
  for (const { name, called, kind, hosts } of domains.listed()) {
    const domain = domainNamed.get(name) as number;
    const indexes = hosts.flatMap((host) => indexOf.get(host) ?? []);
    draft.targets.push({ name: called, aliases: [name], kind, hosts: indexes, domain });
    // Find the hosts without a location that may be in this domain. For a zone, or if no location table was
    // imported (as with vSAN fault domains), only hosts of the same cluster are candidates. Otherwise any
    // host is a candidate, because the table should cover all hosts.
    const peers =
      kind === "zone" || inventory.places.length === 0
        ? clusters.flatMap(({ source }) =>
            source.hosts.some((host) => hosts.includes(host)) ? source.hosts : [],
          )
        : all;
    const unplaced = peers.filter((host) => indexOf.has(host) && mayBeIn(host.place, kind, hosts[0]?.place));
    if (unplaced.length > 0)
      draft.gaps.push({ text: unplacedText(unplaced, kind, called, unmatched), domains: [domain] });
  }
}

/**
 * Returns whether a host at `place` could belong to a failure domain of `kind` that has a host at `member`.
 * That is the case if the host has no domain of that kind, and no enclosing location shows that it is
 * elsewhere.
 */
function mayBeIn(
  place: HostLocationAndSupplies,
  kind: string,
  member: HostLocationAndSupplies = {},
): boolean {
  if (place[kind as keyof HostLocationAndSupplies]?.length) return false;
  const differs = (level: (typeof NESTED_LOCATION_LEVELS)[number]): boolean =>
    Boolean(place[level] && member[level] && place[level].toLowerCase() !== member[level].toLowerCase());
  const depth = NESTED_LOCATION_LEVELS.indexOf(kind as (typeof NESTED_LOCATION_LEVELS)[number]);
  return !NESTED_LOCATION_LEVELS.slice(0, Math.max(0, depth)).some(differs);
}

function unmatchedRows({ places }: Inventory, hosts: readonly InventoryHost[]): string[] {
  const spellings = hostNameMatcher(hosts.map(({ name }) => name));
  return [...new Set(places.map(({ host }) => host))].filter((name) => spellings(name).length === 0);
}

function unplacedText(
  hosts: readonly InventoryHost[],
  kind: string,
  called: string,
  unmatched: readonly string[],
): string {
  const names = hosts.map(({ name }) => name);
  const problem = `The exports give no ${kind} for ${formatAbridgedNameList(names, NAMES_MAX)}, which may belong to ${called}.`;
  // An inventory such as NetBox also lists many devices that are not hosts, so a long list is narrowed to the
  // most similar names.
  const suspects =
    unmatched.length <= NAMES_MAX
      ? unmatched
      : names.slice(0, NAMES_MAX).flatMap((name) => mostSimilarName(name, unmatched) ?? []);
  return suspects.length === 0
    ? problem
    : `${problem} No host matches ${formatAbridgedNameList(suspects, NAMES_MAX)} in the location data.`;
}
