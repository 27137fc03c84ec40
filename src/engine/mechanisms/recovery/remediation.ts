/**
 * Remediates a host from the moment its failure is noticed until it is declared dead, on platforms where that
 * process can fail. The steps are admission (accepting the host for remediation), fencing, reporting and
 * preparation. If a step fails, the host is not declared dead, and responders restart its instances.
 * - A node health check (medik8s) admits a host only while enough hosts are healthy and no upgrade runs, and
 *   it admits one control-plane host at a time. It admits a waiting host as soon as it can.
 * - A host monitor (Masakari) sends one notification per failure. It retries briefly while the management
 *   plane is down, and never returns to a host that it has given up on.
 * - Fencing through a BMC fails if the host has no power, and is not repeated.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { type Distribution, sample } from "../../../kernel/distributions.ts";
import type { NotDeclaredDeadReason, RecoveryPolicy } from "../../../model/policies/recovery.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { BmcPower } from "./bmc-power.ts";
import type { MinHealthyHostsCheck } from "./host-health.ts";
import { peerCheckBatchCount } from "./peer-check.ts";
import type { ReservedHosts } from "./reserved-hosts.ts";
import { SharedRecoveryDelays } from "./shared-delays.ts";

/** The steps of a host's remediation. In `HELD`, it waits for admission. `ABANDONED` and `DONE` are final. */
const IDLE = 0;
const HELD = 1;
const FENCING = 2;
const REPORTING = 3;
const PREPARING = 4;
const ABANDONED = 5;
const DONE = 6;

/** The interval at which a node health check polls for the end of an upgrade, in seconds. */
const UPGRADE_POLL = 60;
/**
 * The part of the policy's `fencing` time that a self-remediating host spends asking its peers, in seconds.
 */
const LEAST_PEER_TIME = 30;

export class HostRemediation implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly health: MinHealthyHostsCheck;
  private readonly power: BmcPower;
  private readonly reservedHosts: ReservedHosts;
  private readonly sharedDelays: SharedRecoveryDelays;
  private readonly isUpgrading: (cluster: number) => boolean;
  private readonly timer: number;
  private readonly streams: Int32Array;
  /**
   * For each cluster, the extra fencing time that a host needs to ask all workers, beyond `LEAST_PEER_TIME`,
   * in seconds.
   */
  private readonly peerTime: Float64Array;
  private readonly step: Uint8Array;
  /** The hosts whose step is not `IDLE`. */
  private readonly active: BitSet;
  private readonly incident: Int32Array;

  constructor(
    context: MechanismContext,
    health: MinHealthyHostsCheck,
    power: BmcPower,
    reservedHosts: ReservedHosts,
    isUpgrading: (cluster: number) => boolean,
  ) {
    this.context = context;
    this.health = health;
    this.power = power;
    this.reservedHosts = reservedHosts;
    this.sharedDelays = new SharedRecoveryDelays(context);
    this.isUpgrading = isUpgrading;
    const { model, engine } = context;
    const isUsed = model.clusters.some(({ recovery }) => recovery.remediation !== "none");
    const hosts = isUsed ? model.hosts : [];
    this.timer = engine.timers.block(hosts.length, (host) => this.advance(host));
    this.streams = Int32Array.from(hosts, ({ name }) => engine.stream(`${name}|remediation`));
    this.peerTime = Float64Array.from(model.clusters, ({ hosts: members, recovery }) => {
      const workers = members.filter((host) => health.isWorker[host] === 1).length;
      return Math.max(0, peerCheckBatchCount(workers) * recovery.fencingPerPeerBatch - LEAST_PEER_TIME);
    });
    this.step = engine.arrays.uint8(hosts.length);
    this.active = new BitSet(hosts.length, (length) => engine.arrays.int32(length));
    this.incident = engine.arrays.int32(hosts.length);
  }

  /** Starts the remediation of `host`, which has been unresponsive for the whole detection timeout. */
  begin(host: number): void {
    this.active.set(host, true);
    this.incident[host] = this.context.engine.queue.incident;
    this.step[host] = IDLE;
    this.admit(host);
  }

  /** Ends the remediation of a host that responds again. */
  cancel(host: number): void {
    this.active.set(host, false);
    this.step[host] = IDLE;
    this.context.engine.queue.cancel(this.timer + host);
  }

  /**
   * Returns whether the remediation of `host` has begun and has not yet declared the host dead or evicted it.
   */
  isOpen(host: number): boolean {
    return this.step[host] !== IDLE && this.step[host] !== DONE;
  }

  /**
   * Returns whether the remediation of `host` is blocked or abandoned, so that responders must restart its
   * instances.
   */
  isWithheld(host: number): boolean {
    return this.step[host] === HELD || this.step[host] === ABANDONED;
  }

  /** Returns whether the remediation of `host` is in progress and is neither blocked nor abandoned. */
  isDeciding(host: number): boolean {
    return this.isOpen(host) && !this.isWithheld(host);
  }

  /**
   * Continues the remediations in `cluster` that wait for admission or for the management plane, after a host
   * or the management plane has returned.
   */
  reconsider(cluster: number): void {
    const { model, engine, state } = this.context;
    if (!state.isManaged(cluster)) return;
    for (const host of this.active.among(model.clusters[cluster].hosts)) {
      const step = this.step[host];
      const isParked = this.isDeciding(host) && !engine.queue.isPending(this.timer + host);
      if (step === HELD || step === REPORTING || isParked) this.enter(host, step, 0);
    }
  }

  private advance(host: number): void {
    const { model, state } = this.context;
    const isManaged = state.isManaged(model.hosts[host].cluster);
    const step = this.step[host];
    // A host monitor (Masakari) can fence a host while the management plane is down. Without the management
    // plane, the `REPORTING` step fails, and every other step waits until `reconsider` resumes it.
    if (step === FENCING && (isManaged || this.policyOf(host).remediation === "notification"))
      this.fence(host);
    else if (step === REPORTING && !isManaged) this.abandon(host, "report");
    else if (!isManaged) return;
    else if (step === HELD) this.admit(host);
    else if (step === REPORTING) this.accept(host);
    else if (step === PREPARING) this.finish(host);
  }

  private admit(host: number): void {
    const { model, events } = this.context;
    const { remediation, fencing } = this.policyOf(host);
    const obstacle = this.obstacleTo(host);
    if (obstacle === undefined) {
      this.enter(
        host,
        FENCING,
        this.sharedDelays.of(host, this.draw(host, fencing)) + this.peerTime[model.hosts[host].cluster],
      );
    } else if (remediation === "notification") this.abandon(host, obstacle);
    else {
      const isNew = this.step[host] !== HELD;
      this.enter(host, HELD, obstacle === "upgrade" ? UPGRADE_POLL : Number.POSITIVE_INFINITY);
      if (isNew) events.verdictWithheld(host, obstacle);
    }
  }

  private obstacleTo(host: number): NotDeclaredDeadReason | undefined {
    const { model } = this.context;
    const { cluster } = model.hosts[host];
    const { recovery, controllers } = model.clusters[cluster];
    if (!this.health.areEnoughHealthy(host)) return "health";
    if (recovery.remediation !== "health-check") return undefined;
    if (recovery.pausesForUpgrades && this.isUpgrading(cluster)) return "upgrade";
    if (controllers === undefined || !controllers.includes(host)) return undefined;
    // Only one control-plane host is remediated at a time. A host under remediation blocks the other
    // control-plane hosts until it is healthy again, even if its `step` is `DONE` or `ABANDONED`.
    for (const other of controllers) if (other !== host && this.step[other] > HELD) return "controller";
    return undefined;
  }

  private fence(host: number): void {
    const { model, state, events } = this.context;
    const { whenSilent, fencingNeedsPower, reportRetriesFor } = this.policyOf(host);
    if (fencingNeedsPower && !this.power.hasPower(host)) {
      this.abandon(host, "power");
      return;
    }
    const isSilent = state.hostPhase[host] === HOST_UP && !state.isConnected(host);
    if (whenSilent === "fence" && isSilent) events.hostFenced(host);
    if (state.isManaged(model.hosts[host].cluster)) this.accept(host);
    else this.enter(host, REPORTING, reportRetriesFor);
  }

  /** Hands the fenced host to the platform, which prepares to restart its instances. */
  private accept(host: number): void {
    const { state, events } = this.context;
    const { remediation, preparation } = this.policyOf(host);
    if (state.disabled[host] === 1 || this.reservedHosts.isLackingFor(host)) {
      this.abandon(host, state.disabled[host] === 1 ? "disabled" : "reserve");
      return;
    }
    this.enter(host, PREPARING, this.draw(host, preparation));
    if (remediation === "notification" && this.health.isWorker[host] === 1) events.hostDisabled(host);
  }

  private finish(host: number): void {
    const { state, events } = this.context;
    const { whenSilent } = this.policyOf(host);
    // Check again that a reserved host is available, because another failed host may have taken it during the
    // preparation.
    if (this.reservedHosts.isLackingFor(host)) {
      this.abandon(host, "reserve");
      return;
    }
    this.reservedHosts.takeFor(host);
    this.step[host] = DONE;
    if (whenSilent !== "fence" && state.hostPhase[host] === HOST_UP) events.hostEvicted(host);
    else events.hostDeclaredDead(host);
  }

  private abandon(host: number, reason: NotDeclaredDeadReason): void {
    this.step[host] = ABANDONED;
    this.context.events.verdictWithheld(host, reason);
  }

  /**
   * Puts `host` into `step` for `duration` seconds. The end of the step is attributed to the incident in
   * which the host's remediation began.
   */
  private enter(host: number, step: number, duration: number): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    this.step[host] = step;
    queue.incident = this.incident[host];
    queue.schedule(this.timer + host, queue.now + duration);
    queue.incident = current;
  }

  private policyOf(host: number): RecoveryPolicy {
    const { model } = this.context;
    return model.clusters[model.hosts[host].cluster].recovery;
  }

  private draw(host: number, distribution: Distribution): number {
    return sample(distribution, this.context.engine.streams, this.streams[host]);
  }
}
