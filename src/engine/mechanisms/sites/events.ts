/** The events of partitions between sites, stretched storage, failover and data loss. See ../events.ts. */
import type { LossyRecovery, PrimaryWaitReason } from "../../../model/service-data.ts";
import { KubernetesEvents } from "../kubernetes/events.ts";

export class SiteEvents extends KubernetesEvents {
  /** A cluster has chosen the side of a partition on which it continues, which may be the same as before. */
  sideChosen(_cluster: number): void {}
  /** A partition may have changed what the members of an entry of `Model.data` can reach. */
  reachChanged(_data: number): void {}
  /** A member of a quorum group has lost or regained contact with the side on which the group continues. */
  memberSevered(_quorum: number, _member: number, _isSevered: boolean): void {}
  /**
   * A host is about to be on the losing side of a partition between sites, or to leave it. `hasChangedSides`
   * is true if its cluster was already partitioned, and has moved to another side.
   */
  hostSevered(_host: number, _isSevered: boolean, _hasChangedSides: boolean): void {}
  /** A side of a stretched datastore has become the owner of its data, or none is, if `side` is -1. */
  dataOwnerChanged(_store: number, _side: number): void {}
  /**
   * The timer that stops the ghost VMs of `cluster` has started or ended. Ghost VMs are instances that still
   * run on the losing side of a partition.
   */
  ghostsSuspected(_cluster: number, _isSuspected: boolean): void {}
  /** A scripted impairment of a failure domain, such as a link, may have begun or ended. */
  impairmentsChanged(): void {}
  /**
   * A stretched datastore continues to serve from the component `site` alone, or from all its sites if `site`
   * is -1.
   */
  storageContinues(_store: number, _site: number): void {}
  /** The component `site` now holds a majority of the votes of a datastore by itself. */
  votesMoved(_store: number, _site: number): void {}
  /** A failure has destroyed the disks of the array `domain`. */
  arrayDestroyed(_domain: number): void {}

  /**
   * A service has lost its working primary, or is still without one for a new reason. `wait` is the reason,
   * and `primary` is the lost component.
   */
  roleWaiting(_service: number, _wait: PrimaryWaitReason, _primary: number): void {}
  /** The component `primary` is the working primary of a service. `isNew` is true if the role has moved. */
  roleHeld(_service: number, _primary: number, _isNew: boolean): void {}
  /**
   * A split brain has begun: the component `rival` is cut off from the service's primary, and both accept
   * writes.
   */
  brainSplit(_service: number, _rival: number): void {}
  /**
   * A recovery has discarded the writes that a service made in the last `seconds` seconds. The event is
   * repeated for each service that depends on the affected service.
   */
  writesLost(_service: number, _seconds: number, _recovery: LossyRecovery): void {}
}
