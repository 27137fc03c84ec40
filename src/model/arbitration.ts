/** The rules that decide which side of a stretched datastore keeps serving after a failure or partition. */
import type { Distribution } from "../kernel/distributions.ts";
import type { ComponentRef } from "./services.ts";

/** One side of a stretched datastore, which has a full copy of the data and one vote. */
export interface StorageSide {
  /**
   * The domain index of the side's location, or of its storage array if the side has no location. It is -1 in
   * a two-node cluster.
   */
  readonly place: number;
  /** The hosts of the datastore's cluster that are on this side. */
  readonly hosts: readonly number[];
}

/**
 * The voters of a stretched datastore. The datastore is available only on a side where a majority of the
 * voters can reach each other.
 */
export interface DatastoreArbitration {
  /** The sides that hold data, with the preferred one first. The list is empty if `monitors` vote instead. */
  readonly sides: readonly StorageSide[];
  /** The tiebreaker, which votes but holds no data. */
  readonly witness?: ComponentRef;
  readonly monitors: readonly ComponentRef[];
  /**
   * The time that a side must serve alone before it becomes the owner of the data, in seconds, or Infinity
   * for never. A side stays the owner until the other side has caught up. While there is an owner, the
   * datastore needs one fewer replica or witness, but is unavailable without that owner.
   */
  readonly ownerAfter: Distribution;
  /** Whether the owner has a majority by itself, so that it survives the loss of the witness. */
  readonly ownerHasMajority: boolean;
  /** Whether the preferred side becomes the owner of the data while neither side can reach the witness. */
  readonly prefersWithoutWitness: boolean;
  /** Set if every write needs a replica on each side while there is no owner, as in Ceph's stretch mode. */
  readonly needsBothSides?: true;
}

/** Returns the component that stands for a side: its domain, or else its only host. */
export function componentOfStorageSide({ place, hosts }: StorageSide): ComponentRef {
  return place < 0 ? { kind: "host", index: hosts[0] } : { kind: "domain", index: place };
}
