/**
 * Finds the hosts and domains whose loss leaves a two-sided datastore, such as a mirrored or stretched one,
 * without a majority of votes.
 */
import { NONE } from "../../kernel/none.ts";
import type { Datastore } from "../../model/datastores.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import type { WarningFinding } from "../catalog.ts";
import type { HostOrDomainId, SinglePointFinder } from "./single-points.ts";
import { stalledPoolWarnings } from "./stalled-pools.ts";

export function storageSinglePointWarnings(model: Model, points: SinglePointFinder): WarningFinding[] {
  return [...lostMajorityWarnings(model, points), ...stalledPoolWarnings(model, points)];
}

function lostMajorityWarnings(model: Model, points: SinglePointFinder): WarningFinding[] {
  // Treat all instances as unplaced, so that a nested host has only the dependencies that apply wherever its
  // VM runs.
  const unplaced = new Int32Array(model.instances.length).fill(NONE);
  const sharedBy = (parts: readonly ComponentRef[]): readonly HostOrDomainId[] =>
    parts
      .map((part) => points.of(part, unplaced, false))
      .reduce((shared, own) => shared.filter((point) => own.includes(point)));
  return model.stores.flatMap((store): WarningFinding[] => {
    const { sides, witness } = votersOf(store);
    if (sides.length !== 2) return [];
    // Single points of failure that take down the whole cluster are ignored, because they are not a weakness
    // of the storage.
    const ofCluster = sharedBy(asHosts(model.clusters[store.cluster].hosts));
    const commonTo = (a: readonly ComponentRef[], b: readonly ComponentRef[]): HostOrDomainId | undefined => {
      const shared = sharedBy([...a, ...b]).filter((point) => !ofCluster.includes(point));
      return shared.find((point) => points.isPlace(point)) ?? shared[0];
    };
    const finding = (code: "copies-in-one-site" | "witness-in-data-site", point: HostOrDomainId) => {
      const relation = points.isPlace(point) ? ("holds" as const) : ("supports" as const);
      return { code, parts: [points.nameOf(point), store.name], figures: { ...CERTAIN, relation } };
    };
    const ofCopies = commonTo(sides[0], sides[1]);
    if (ofCopies !== undefined) return [finding("copies-in-one-site", ofCopies)];
    if (witness !== undefined) {
      const point = commonTo(sides[0], [witness]) ?? commonTo(sides[1], [witness]);
      return point === undefined ? [] : [finding("witness-in-data-site", point)];
    }
    const [preferred, other] = sides.map(([{ index }]) => model.domains[index].name);
    return [{ code: "mirror-without-witness", parts: [preferred, store.name, other], figures: CERTAIN }];
  });
}

const CERTAIN = { points: 1, probability: 1 };

/**
 * Returns the voters of `store`: its witness, and the components on each of its sides, with the preferred
 * side first.
 */
function votersOf(store: Datastore): { sides: readonly (readonly ComponentRef[])[]; witness?: ComponentRef } {
  if (store.kind === "external") return { sides: [] };
  const witness = store.arbitration?.witness;
  if (store.kind === "mirrored")
    return { sides: store.arrays.map((index): ComponentRef[] => [{ kind: "domain", index }]), witness };
  if (store.arbitration !== undefined)
    return { sides: store.arbitration.sides.map(({ hosts }) => asHosts(hosts)), witness };
  // In a cluster of two hosts and a witness, each host is a side.
  const { placeOfHost, witnessAt, replicas } = store;
  if (witnessAt === undefined || replicas !== 2) return { sides: [] };
  const holders = [...placeOfHost.keys()].filter((host) => placeOfHost[host] >= 0);
  return { sides: holders.map((host) => asHosts([host])), witness: witnessAt };
}

function asHosts(hosts: readonly number[]): ComponentRef[] {
  return hosts.map((index) => ({ kind: "host", index }));
}
