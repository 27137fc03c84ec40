/**
 * All that can happen in a simulation. A mechanism changes its own state and then says once what happened, by calling one
 * of these; the event queue's clock and current incident tell when and because of what. Whoever listens has a method of
 * the same name (`implements Partial<Events>`) and is told in a fixed order: first those who record, then what follows
 * from it (../consequences.ts).
 */

import type { Effect } from "../../model/effects.ts";
import type { MigrationOutcome, MigrationReason } from "./migration/outcomes.ts";

/** Until somebody listens nothing comes of them. Parts (hosts, instances, domains, quorum groups, services) and parts are numbered by `Parts`. */
export class Events {
  /** A new incident is open and current: everything scheduled from here on belongs to it. */
  incidentOpened = (_cause: number, _part: number): void => {};

  /** A source, numbered by `SourceNumbers`, is about to fail by chance; or could have at this moment, and did not. */
  sourceFailing = (_source: number): void => {};
  sourceSpared = (_source: number): void => {};

  /** A failure process has failed, as a part of the current incident, or is repaired. */
  processFailed = (_process: number): void => {};
  processRepaired = (_process: number): void => {};
  /** Nobody knows of that failure yet; somebody does now. */
  faultHidden = (_process: number): void => {};
  faultNoticed = (_process: number): void => {};
  /** The repair of an instance or a service waits for people to be there; they are. */
  repairAwaited = (_process: number): void => {};
  repairBegan = (_process: number): void => {};
  /** A failure of the host is announced; it strikes later. */
  hostDegraded = (_host: number, _isSevere: boolean): void => {};
  /** The instance that a host is keeps it from working, or does so no more. */
  outerInstanceFailed = (_host: number, _effect: Effect): void => {};
  outerInstanceRecovered = (_host: number, _effect: Effect): void => {};
  /** The disks in a host are destroyed. */
  disksLost = (_host: number): void => {};
  /** The failure of a domain's process destroys the disks of the hosts that it takes down. */
  domainDestroyed = (_process: number): void => {};
  /** An instance's own disk is gone: with its host, or because it was made anew elsewhere. */
  instanceDiskLost = (_instance: number): void => {};

  /** A requirement of a host or domain (a part) is felt some time after it became unmet, or is not any more. */
  requirementFelt = (_part: number, _position: number, _isFelt: boolean): void => {};
  /** A reserve has run out, and what it carried has suffered the loss. */
  reserveExhausted = (): void => {};
  /** A first reason for a host to suffer an effect (an unmet requirement, a failed process), or the last one is gone. */
  effectBegan = (_host: number, _effect: Effect): void => {};
  effectEnded = (_host: number, _effect: Effect): void => {};
  /** After an effect began or ended: a host that is up cannot be reached; a host can be, as far as networks go. */
  hostCutOff = (_host: number): void => {};
  hostReconnected = (_host: number): void => {};
  /** Another part of a host's network and CPU is left; what it sends is late once by a pause, s. */
  hostSlowed = (_host: number, _pause: number): void => {};

  /** A domain is about to have again all that it needs. */
  domainSupplied = (_domain: number): void => {};
  /** A domain has all it needs again, and starts. */
  domainStarting = (_domain: number): void => {};

  /** A host is added to its cluster; `hostReturned` follows when nothing keeps it down. */
  hostJoined = (_host: number): void => {};
  /** What runs on a host is shut down in good order, as it is about to lose its power. */
  hostShuttingDown = (_host: number): void => {};
  /** A host went down with all on it, or is back in service (after boot, repair or maintenance). */
  hostLost = (_host: number): void => {};
  hostReturned = (_host: number): void => {};
  /** Whatever kept the host down is over; it boots. */
  hostBooting = (_host: number): void => {};
  /** A host that booted, or was to come back from maintenance, is kept down by something that failed meanwhile. */
  hostStaysDown = (_host: number): void => {};
  /** A host is reset because it was silent, or resets itself; it boots again. */
  hostFenced = (_host: number): void => {};

  /** A cluster has another primary, or none any more. */
  primaryElected = (_cluster: number): void => {};
  /** Whoever watches over the cluster has found this host dead, or has powered off all on it: that is to be restarted. */
  hostDeclaredDead = (_host: number): void => {};

  /** The host would be declared dead, but too few others are healthy: what it ran is left to people. */
  verdictWithheld = (_host: number): void => {};

  /** A host that may run on was out of touch for too long: all on it is to stop, which it hears when it is back. */
  hostGivenUp = (_host: number): void => {};

  /** A host is to be emptied for maintenance. */
  maintenanceBegan = (_host: number): void => {};
  /** That is over, done or not. */
  maintenanceEnded = (_host: number): void => {};
  /** The host left service for maintenance, empty of running instances. */
  hostTakenOut = (_host: number): void => {};
  /** The host could not be emptied, and stays in service. */
  hostLeftOut = (_host: number): void => {};

  /** A round of a change begins; one of its stages is over; so is the round. */
  roundBegan = (_change: number): void => {};
  stageEnded = (_change: number): void => {};
  roundEnded = (_change: number): void => {};
  /** People look at the hosts of a cluster, as they are going to work on it. */
  clusterChecked = (_cluster: number): void => {};
  /** Work of a change on a part has begun; is done; and the part is back with what the change brings. */
  workBegan = (_change: number, _part: number): void => {};
  workDone = (_change: number, _part: number): void => {};
  changeApplied = (_change: number, _part: number): void => {};
  /** What a round brings was found to be bad: it is not to go on. */
  changeWithdrawn = (_change: number): void => {};

  /** A running instance is about to be shut down in good order. */
  instanceStopping = (_instance: number): void => {};
  /** An instance runs no more: lost with its host, killed, or powered off. */
  instanceLost = (_instance: number): void => {};
  /** The instance waits for its turn to be restarted. */
  instanceWaiting = (_instance: number): void => {};
  /** No host can take the instance now; `instanceStarting` or `instanceRunning` ends it. */
  instanceStranded = (_instance: number): void => {};
  /** It does not come back by itself; somebody is told. */
  operatorCalled = (_instance: number): void => {};
  /** An instance is being powered on at a host. */
  instanceStarting = (_instance: number): void => {};
  /** A power-on failed and is to be tried again. */
  restartFailed = (_instance: number): void => {};
  /** A start did not get to its end: something keeps the guest from working until somebody has looked at it. */
  startStuck = (_instance: number): void => {};
  /** An instance has started and does its work. */
  instanceRunning = (_instance: number): void => {};

  /** The set-up of a migration begins: it may have waited for its turn. */
  migrationStarted = (
    _instance: number,
    _source: number,
    _target: number,
    _reason: MigrationReason,
  ): void => {};
  /** The guest was paused for its migration for so long that clients notice, or goes on. */
  instancePaused = (_instance: number): void => {};
  /** The instance changed host while running, after a pause of `downtime` s. */
  instanceMoved = (_instance: number, _source: number, _downtime: number): void => {};
  /** The disks of a running instance stand still, or do so no more. */
  disksHang = (_instance: number, _hang: boolean): void => {};
  /** They did for longer than the guest bears: it needs a reset. A guest whose disks are back goes on, later than they came. */
  guestHung = (_instance: number): void => {};
  guestResumed = (_instance: number): void => {};
  /** A guest cannot go on: its memory was still being fetched from its old host, or it crashed. */
  guestLost = (_instance: number): void => {};
  /** A migration that had begun ended, well or not. Times in s, size in bytes. */
  migrationEnded = (
    _instance: number,
    _source: number,
    _target: number,
    _reason: MigrationReason,
    _outcome: MigrationOutcome,
    _started: number,
    _downtime: number,
    _rounds: number,
    _transferred: number,
  ): void => {};
  /** A migration is over, begun or not, and the instance is where it was: another may be asked for. */
  migrationFailed = (_instance: number): void => {};

  /** Too little of an instance's volume is left to serve it; all its copies are destroyed; a piece was rebuilt elsewhere. */
  volumeDown = (_instance: number): void => {};
  volumeLost = (_instance: number): void => {};
  pieceRebuilt = (_store: number): void => {};
  /** I/O of an instance's volume stands still, because it is down or for a moment, or goes on. */
  volumeChanged = (_instance: number): void => {};
  /** Volumes of a cluster have more pieces than before: they may do without a host. */
  redundancyRestored = (_cluster: number): void => {};

  /** A quorum group chose a new leader after an interruption, or has lost its majority. */
  leaderElected = (_quorum: number): void => {};
  quorumLost = (_quorum: number): void => {};
  /** A member (a part) of a quorum group has lost its disk, so that it cannot vote; its replacement has joined. */
  voterDiskLost = (_quorum: number, _member: number): void => {};
  voterReplaced = (_quorum: number, _member: number): void => {};
  /** People rebuild a quorum group on the members that are left, as its majority is taken to be gone; or the majority is back before. */
  rebuildBegan = (_quorum: number): void => {};
  rebuildStopped = (_quorum: number): void => {};
  /** After a rebuild: a member (an part) that is not there is one no more. `voterReplaced` follows when it has joined anew. */
  voterLeft = (_quorum: number, _member: number): void => {};
  /** The majority of a quorum group's disks is gone: restore from backup; or the group is restored, with the members it has. */
  dataLost = (_quorum: number): void => {};
  dataRestored = (_quorum: number): void => {};

  /** A restore has found no backup that works. */
  backupMissed = (): void => {};

  /** A part became available or unavailable. */
  partChanged = (_part: number, _up: boolean): void => {};

  /** The service that manages a cluster is down, so that nothing is noticed or moved there, or is up again. */
  managementLost = (_cluster: number): void => {};
  managementReturned = (_cluster: number): void => {};
  /** Room has appeared in a cluster, or management came back: whoever waits may try again. */
  capacityFreed = (_cluster: number): void => {};
  /** CPU asked for and CPU denied in a cluster in cores, from a time on, s, which may be past, until the next call. */
  demandChanged = (_cluster: number, _demanded: number, _unmet: number, _since: number): void => {};
}

export type EventName = keyof Events;

const SILENT = new Events();

export const EVENT_NAMES = Object.keys(SILENT) as EventName[];

/** Outside of Node, code that is made from text is commonly forbidden. */
const MAY_WRITE_CODE = "process" in globalThis;

/** Makes each event be heard by those of `listeners` that have a method for it, in their order. */
export function connect(events: Events, listeners: readonly Partial<Events>[]): void {
  for (const name of EVENT_NAMES) {
    const hearing = listeners.filter((listener) => listener[name] !== undefined);
    Object.assign(events, { [name]: MAY_WRITE_CODE ? writtenOut(name, hearing) : inTurn(name, hearing) });
  }
}

/** Each call has one target, which the JavaScript engine can inline: without that the machine-repair benchmark is a fifth slower. */
function writtenOut(name: EventName, hearing: readonly Partial<Events>[]): unknown {
  const details = Array.from({ length: SILENT[name].length }, (_, index) => `detail${index}`).join(", ");
  const parameters = hearing.map((_, index) => `listener${index}`);
  const calls = parameters.map((listener) => `${listener}.${name}(${details});`).join(" ");
  return new Function(...parameters, `return (${details}) => { ${calls} };`)(...hearing);
}

function inTurn(name: EventName, hearing: readonly Partial<Events>[]): unknown {
  const methods = hearing.map((listener) => listener[name] as (...details: unknown[]) => void);
  return (...details: unknown[]) => {
    for (let i = 0; i < methods.length; i++) methods[i].apply(hearing[i], details);
  };
}
