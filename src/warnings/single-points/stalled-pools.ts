/** Finds the failure domains whose loss leaves a Ceph placement group inactive, which blocks writes. */
import { NONE } from "../../kernel/none.ts";
import { type ReplicatedDatastore, replicaCounts } from "../../model/datastores.ts";
import type { Model } from "../../model/model.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { WarningFinding } from "../catalog.ts";
import type { SinglePointFinder } from "./single-points.ts";

export function stalledPoolWarnings(model: Model, points: SinglePointFinder): WarningFinding[] {
  const unplaced = new Int32Array(model.instances.length).fill(NONE);
  return model.stores.flatMap((store): WarningFinding[] => {
    if (store.kind !== "replicated" || !store.placementGroupsPerHost) return [];
    const holders = [...store.placeOfHost.keys()].filter((host) => store.placeOfHost[host] !== NONE);
    const pairs = holders.flatMap((host) =>
      points.of({ kind: "host", index: host }, unplaced, false).map((point) => ({ point, host })),
    );
    const fatal = groupByKey(pairs, ({ point }) => point)
      .map(([point, own]) => ({ point, hosts: own.map(({ host }) => host) }))
      .filter(({ hosts }) => hosts.length > 1 && hosts.length < holders.length && blocksWrites(store, hosts))
      .sort(
        (a, b) =>
          Number(points.isPlace(b.point)) - Number(points.isPlace(a.point)) ||
          a.hosts.length - b.hosts.length,
      );
    if (fatal.length === 0) return [];
    const { level } = model.domains[fatal[0].point];
    const names = fatal.flatMap(({ point }) =>
      model.domains[point].level === level ? points.nameOf(point) : [],
    );
    const isStretched = store.arbitration?.needsBothSides === true;
    const figures = {
      points: names.length,
      probability: 1,
      domain_kind: level,
      layout: isStretched ? "stretched" : "plain",
      domains_needed: isStretched ? (store.copiesPerPlace ?? 1) : store.replicas,
    } as const;
    return [{ code: "domain-blocks-writes", parts: [...names, store.name], figures }];
  });
}

function blocksWrites(store: ReplicatedDatastore, hosts: readonly number[]): boolean {
  const { placeOfHost, innerPlaceOfHost, copiesPerPlace = 1, arbitration, need } = store;
  const lost = groupByKey(hosts, (host) => placeOfHost[host]).map(([, inside]) =>
    Math.min(copiesPerPlace, new Set(inside.map((host) => innerPlaceOfHost?.[host] ?? host)).size),
  );
  const left = lost.reduce((rest, count) => rest - count, replicaCounts(store).copies);
  if (!arbitration?.needsBothSides) return left < need;
  const isSideLost = arbitration.sides.some((side) => side.hosts.every((host) => hosts.includes(host)));
  return isSideLost ? left < 1 : left < need || lost.includes(copiesPerPlace);
}
