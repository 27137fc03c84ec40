/** Compiles the levels of a replicated datastore's hierarchy other than that of its `apart`. */
import { NONE } from "../../kernel/none.ts";
import { hostsForLocalProtection, type ReplicatedDatastore } from "../../model/datastores.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { KeyPath } from "../paths.ts";
import type { StorageSpec } from "../schema/storage.ts";
import type { Compilation } from "./compilation.ts";
import { locationsOf } from "./domains/domain-graph.ts";
import { domainOrdinalsByHost } from "./rules.ts";

type PlacedStore = NonNullable<StorageSpec["store"]> &
  Required<Pick<ReplicatedDatastore, "placeOfHost" | "places" | "copiesPerPlace">>;

/** Checks that each place can separate the replicas that it holds, and returns the domains that do so. */
export function compileInnerLevel(
  compilation: Compilation,
  holders: readonly number[],
  store: PlacedStore,
  path: KeyPath,
): Pick<ReplicatedDatastore, "innerPlaceOfHost"> {
  const { apart, innerApart = "host", placeOfHost, places, copiesPerPlace, replicas, voting } = store;
  const inner = domainOrdinalsByHost(compilation, holders, innerApart, path).placeOfHost;
  if (holders.some((host) => inner[host] === NONE || placeOfHost[host] === NONE)) return {};
  const needed = copiesPerPlace * hostsForLocalProtection(store);
  const fewest = groupByKey(holders, (host) => placeOfHost[host]).reduce(
    (least, [, hosts]) => Math.min(least, new Set(hosts.map((host) => inner[host])).size),
    Infinity,
  );
  if (voting.hasMonitors && voting.witness !== undefined && places === 2 && replicas % 2 !== 0)
    compilation.report(path, "stretch mode keeps equally many copies in each site; specify a multiple of 2");
  else if (store.localProtection !== undefined && (places !== 2 || replicas !== 2))
    compilation.report(path, `"within" needs one copy in each of two ${apart}s; correct "apart" or "copies"`);
  else if (fewest < needed)
    compilation.report(
      path,
      `each ${apart} needs ${needed} ${innerApart}s for its share of the data, but one has only ${fewest}; add ${innerApart}s, or use fewer copies or shards`,
    );
  return innerApart === "host" ? {} : { innerPlaceOfHost: inner };
}

/** Returns the smallest location around each host, or -1. */
export function innermostLocations({ hosts, domains }: Compilation): Int32Array {
  const around = hosts.map(({ requirements }) =>
    locationsOf(domains, requirements).filter((domain) => domains[domain].isPlace),
  );
  const sizes = new Int32Array(domains.length);
  for (const domain of around.flat()) sizes[domain]++;
  return Int32Array.from(around, (own) => own.sort((a, b) => sizes[a] - sizes[b]).at(0) ?? NONE);
}
