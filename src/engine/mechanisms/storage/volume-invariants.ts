/** Consistency checks of replicated volumes that must hold after every event. Only tests run them. */
import type { MechanismContext } from "../context.ts";
import { REPLICA_CURRENT, type StorageReplicaTracker } from "./replicas.ts";
import type { Volumes } from "./volumes.ts";

/** Checks all replicated volumes, and throws an Error that describes the first violated invariant. */
export function checkVolumeInvariants(context: MechanismContext, volumes: Volumes): void {
  const { replicas, rebuilds, salvages } = volumes;
  const { model, state, engine } = context;
  const { sets } = replicas;
  // A replica that fails while I/O continues must be marked stale. However, if several replicas fail at the
  // same simulated time, I/O may stop before any write is missed. The stale marks are therefore checked only
  // after the last event at that time.
  const isSettled = engine.queue.peekTime() > engine.queue.now;
  for (let set = 0; set < sets.count; set++) {
    const name = sets.name[set];
    const serves = volumes.isWriting(set);
    check(!serves || (replicas.isUp(set) && salvages.isAwaited[set] === 0), `${name} serves I/O but is down`);
    const { start, items } = sets.instances;
    for (let i = start[set]; i < start[set + 1]; i++) {
      const isDown = state.volumeDown[items[i]] === 1;
      check(
        isDown !== volumes.serves(set, items[i]),
        `the volume of ${model.instances[items[i]].name} is not as ${name} is`,
      );
    }
    checkPlaces(replicas, set);
    if (!serves || !isSettled || sets.store[set].replication !== undefined) continue;
    for (let replica = sets.firstReplica[set]; replica < sets.firstReplica[set + 1]; replica++) {
      const isCurrent = replicas.state[replica] === REPLICA_CURRENT;
      check(
        !isCurrent || replicas.serves(replica),
        `a piece of ${name} misses what is written and is current`,
      );
    }
  }
  checkLists(replicas);
  replicas.hostOf.forEach((host, replica) => {
    const isDegraded = !replicas.serves(replica) || state.draining[host] > 0;
    check(
      replicas.degraded.has(replica) === isDegraded,
      "a piece is doubtful and not known as such, or the other way round",
    );
  });
  for (let host = 0; host < model.hosts.length; host++) {
    const canBeReached = replicas.isReachable[host] === 1;
    check(canBeReached || rebuilds.countAt(host) === 0, `${model.hosts[host].name} takes part in a rebuild`);
  }
}

function checkPlaces({ sets, hostOf }: StorageReplicaTracker, set: number): void {
  if (sets.isStriped[set] === 1) return;
  const { placeOfHost, witnessAt, localProtection } = sets.store[set];
  const taken = new Set<number>();
  const end = witnessAt === undefined ? sets.firstReplica[set + 1] : sets.firstWitness[set];
  for (let replica = sets.firstReplica[set]; replica < end; replica++) {
    const place = localProtection ? hostOf[replica] : placeOfHost[hostOf[replica]];
    check(place >= 0 && !taken.has(place), `a piece of ${sets.name[set]} is at no place of its own`);
    taken.add(place);
  }
}

function checkLists({ hostOf, firstOn, nextOn }: StorageReplicaTracker): void {
  let listed = 0;
  for (let host = 0; host < firstOn.length; host++) {
    for (let replica = firstOn[host]; replica >= 0; replica = nextOn[replica]) {
      check(hostOf[replica] === host, "a piece is in the list of another host than its own");
      listed++;
    }
  }
  check(listed === hostOf.length, "a piece is in no list, or in two");
}

function check(holds: boolean, message: string): void {
  if (!holds) throw new Error(`invariant broken: ${message}`);
}
