/**
 * The peer check of medik8s self node remediation (internal/apicheck/check.go). A host that cannot reach the
 * management plane asks the workers (a control-plane host also asks the other control-plane hosts), and
 * reboots itself only if no peer answers, so an outage of the management plane alone reboots nothing. After a
 * boot, the host's remediation agent starts only once it has reached the management plane, so a host reboots
 * at most once per outage.
 */
import { isNever, sample } from "../../../kernel/distributions.ts";
import { PLATFORM_AGENT_FLAG } from "../../state/host-state.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { MinHealthyHostsCheck } from "./host-health.ts";

/** The size of the first batch of peers, and the smallest size of later batches. */
const LEAST_BATCH = 3;
/**
 * The divisor that sets the size of each batch of peers after the first:
 * size = max(LEAST_BATCH, floor((peers - LEAST_BATCH) / LATER_BATCHES))
 */
const LATER_BATCHES = 10;

/**
 * The network segments that a host can be in. `MAIN` contains the connected hosts, `PARTITION` contains all
 * partitioned hosts of a cluster, and a host in `NO_NETWORK` reaches no other host.
 */
const MAIN = 0;
const PARTITION = 1;
const NO_NETWORK = 2;

/**
 * Returns the number of batches that a host needs to query its peers, given their number `peers`
 * (internal/utils/peers.go in medik8s self node remediation).
 */
export function peerCheckBatchCount(peers: number): number {
  if (peers <= LEAST_BATCH) return Math.min(peers, 1);
  const rest = peers - LEAST_BATCH;
  return 1 + Math.ceil(rest / Math.max(LEAST_BATCH, Math.floor(rest / LATER_BATCHES)));
}

export class SelfRemediationPeerCheck implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly isWorker: Uint8Array;
  /** For each cluster, whether its hosts run the check. */
  private readonly isChecked: readonly boolean[];
  private readonly reviewTimer: number;
  private readonly rebootTimer: number;
  private readonly streams: Int32Array;
  /**
   * 1 for each host whose remediation agent is not running, because the host has not reached the management
   * plane since it last went down.
   */
  private readonly lacksAgent: Uint8Array;
  /** Scratch space for `review`: the number of hosts, and of workers, that answer in each segment. */
  private readonly hostsIn = new Int32Array(NO_NETWORK + 1);
  private readonly workersIn = new Int32Array(NO_NETWORK + 1);

  constructor(context: MechanismContext, { isWorker }: MinHealthyHostsCheck) {
    this.context = context;
    this.isWorker = isWorker;
    const { model, engine, state } = context;
    this.isChecked = model.clusters.map(
      ({ recovery, hosts }) => !isNever(recovery.rebootsAloneAfter) && state.isBare[hosts[0]] === 0,
    );
    const isUsed = this.isChecked.includes(true);
    const hosts = isUsed ? model.hosts : [];
    this.reviewTimer = engine.timers.block(isUsed ? model.clusters.length : 0, (cluster) =>
      this.review(cluster),
    );
    this.rebootTimer = engine.timers.block(hosts.length, (host) => context.events.hostFenced(host));
    this.streams = Int32Array.from(hosts, ({ name }) => engine.stream(`${name}|peer check`));
    this.lacksAgent = engine.arrays.uint8(hosts.length);
  }

  /** Handles a host that has gone down, was taken out for maintenance, or has returned. */
  hostChanged(host: number): void {
    const { model, engine, state } = this.context;
    const { cluster } = model.hosts[host];
    if (!this.isChecked[cluster]) return;
    engine.queue.cancel(this.rebootTimer + host);
    const isInTouch = state.isManaged(cluster) && this.segmentOf(host) === MAIN;
    this.lacksAgent[host] = isInTouch && state.hostPhase[host] === HOST_UP ? 0 : 1;
    if (!isInTouch) this.networkChanged(cluster);
  }

  /**
   * Schedules a review of `cluster` after the other events of this instant, because a host's network or the
   * management plane has been lost or has returned.
   */
  networkChanged(cluster: number): void {
    if (!this.isChecked[cluster]) return;
    const { queue } = this.context.engine;
    if (!queue.isPending(this.reviewTimer + cluster)) queue.schedule(this.reviewTimer + cluster, queue.now);
  }

  /**
   * Starts the reboot timer of each host that reaches neither the management plane nor any peer, and cancels
   * the timers of the other running hosts.
   */
  private review(cluster: number): void {
    const { model, engine, state } = this.context;
    const { hosts, recovery } = model.clusters[cluster];
    const { hostsIn, workersIn, isWorker } = this;
    const isManaged = state.isManaged(cluster);
    hostsIn.fill(0);
    workersIn.fill(0);
    let workers = 0;
    for (const host of hosts) {
      if (state.hasJoined(host)) workers += isWorker[host];
      if (state.hostPhase[host] !== HOST_UP) continue;
      const segment = this.segmentOf(host);
      if (isManaged && segment === MAIN) this.lacksAgent[host] = 0;
      if (this.lacksAgent[host] === 1) continue;
      hostsIn[segment]++;
      workersIn[segment] += isWorker[host];
    }
    for (const host of hosts) {
      if (state.hostPhase[host] !== HOST_UP || this.lacksAgent[host] === 1) continue;
      const segment = this.segmentOf(host);
      const answers = segment === NO_NETWORK ? 0 : (isWorker[host] === 1 ? workersIn : hostsIn)[segment] - 1;
      // `workers > isWorker[host]` exempts a cluster's only worker, which has no peers to ask and considers
      // itself healthy.
      const isAlone = answers === 0 && workers > isWorker[host] && !(isManaged && segment === MAIN);
      const timer = this.rebootTimer + host;
      if (!isAlone) engine.queue.cancel(timer);
      else if (!engine.queue.isPending(timer)) {
        const delay = sample(recovery.rebootsAloneAfter, engine.streams, this.streams[host]);
        engine.queue.schedule(timer, engine.queue.now + delay);
      }
    }
  }

  /**
   * Returns the network segment of `host`. A host that counts as isolated only because its kubelet is dead
   * still has its network.
   */
  private segmentOf(host: number): number {
    const { state } = this.context;
    const byAgent = state.isolates(host, "unmanage") ? state.deadAgents[host] & PLATFORM_AGENT_FLAG : 0;
    if (state.isolated[host] > byAgent) return NO_NETWORK;
    return state.partitioned[host] === 1 ? PARTITION : MAIN;
  }
}
