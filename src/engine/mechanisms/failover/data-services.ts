/**
 * Passes simulation events to the `PrimaryRole` of each service that has data. A role reacts from a
 * zero-delay timer, so that it sees the whole effect of a failure, such as a site outage that takes down both
 * its primary and its standby.
 */
import { NONE } from "../../../kernel/none.ts";
import type { LossyRecovery } from "../../../model/service-data.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Volumes } from "../storage/volumes.ts";
import { DataHolderTracker } from "./holders.ts";
import { UnreplicatedWriteFinder } from "./lagging-volumes.ts";
import { LostWritesAnnouncer } from "./losses.ts";
import { PrimaryRole, type PrimaryRoleDependencies } from "./role.ts";
import { TIMERS_PER_ROLE } from "./role-timers.ts";
import { SharedStorageLoss } from "./shared-disks.ts";

export class PrimaryRoleDispatcher implements Mechanism {
  readonly sharedDisks: SharedStorageLoss;
  private readonly context: MechanismContext;
  private readonly holders: DataHolderTracker;
  private readonly losses: LostWritesAnnouncer;
  readonly volumes: UnreplicatedWriteFinder;
  readonly roles: readonly PrimaryRole[];
  /** For each component, the positions in `roles` of the roles that it affects. */
  private readonly rolesOf: readonly (readonly number[])[];
  /** The components that can hold the data of any role. */
  private readonly watched: readonly number[];
  private readonly timer: number;

  constructor(
    context: MechanismContext,
    deps: Omit<PrimaryRoleDependencies, "holders" | "losses">,
    volumes: Volumes,
  ) {
    this.context = context;
    const { model, engine, parts } = context;
    const { data = [] } = model;
    this.sharedDisks = new SharedStorageLoss(context);
    this.volumes = new UnreplicatedWriteFinder(context, volumes);
    this.holders = new DataHolderTracker(context, deps.isUp);
    this.losses = new LostWritesAnnouncer(context, (...loss) => this.forwardLoss(...loss));
    const first = engine.timers.block(data.length * TIMERS_PER_ROLE, (at) =>
      this.roles[Math.floor(at / TIMERS_PER_ROLE)].expired(at % TIMERS_PER_ROLE),
    );
    const all = { ...deps, holders: this.holders, losses: this.losses };
    this.roles = data.map((each, i) => new PrimaryRole(context, all, each, first + i * TIMERS_PER_ROLE));
    this.timer = engine.timers.block(data.length, (role) => this.update(role));
    const rolesOf: number[][] = Array.from({ length: parts.count }, () => []);
    const backups = model.domains.flatMap(({ level }, domain) =>
      level === "backup" ? [parts.firstDomain + domain] : [],
    );
    this.roles.forEach(({ copies }, role) => {
      for (const part of new Set([...copies.partsOf.flat(), ...copies.needs.flat(), ...backups]))
        rolesOf[part].push(role);
    });
    this.rolesOf = rolesOf;
    this.watched = [...new Set(this.roles.flatMap(({ copies }) => copies.partsOf.flat()))];
    deps.responders.onArrivalsChanged(() => {
      for (const role of this.roles) role.arrivalsChanged();
    });
  }

  start(): void {
    this.volumes.start();
    for (const role of this.roles) role.start();
  }

  hasUnfinishedWork(): boolean {
    const { queue } = this.context.engine;
    return this.roles.some((role, i) => queue.isPending(this.timer + i) || role.isUnsettled());
  }

  partChanged(part: number, up: boolean): void {
    const { firstInstance, firstDomain, firstQuorum } = this.context.parts;
    for (const role of this.rolesOf[part]) this.wake(role);
    const isInstance = part >= firstInstance && part < firstDomain;
    if (isInstance) this.volumes.availabilityChanged(part - firstInstance, up);
    if (isInstance || !up || part >= firstQuorum) return;
    if (part >= firstDomain) this.sharedDisks.domainReturned(part - firstDomain);
    // Wake the roles that have no primary, because a restore may have been waiting for this host or array.
    for (let role = 0; role < this.roles.length; role++) if (!this.roles[role].isHeld) this.wake(role);
  }

  /** Records that the component `part` has lost its data. See `DataHolderTracker.wipe`. */
  wipe(part: number, isRestoring: boolean): void {
    if (this.rolesOf[part].length > 0) this.holders.wipe(part, isRestoring);
    for (const role of this.rolesOf[part]) this.wake(role);
  }

  /** Records that the host or instance `part`, and everything nested in it, is about to stop gracefully. */
  partStopping(part: number): void {
    const { parts } = this.context;
    if (part >= parts.firstInstance) this.volumes.instanceStopping(part - parts.firstInstance);
    for (const role of this.roles)
      if (role.copies.partsOf[role.holder].some((each) => this.runsIn(part, each))) role.primaryStopping();
  }

  instanceStarting(instance: number): void {
    const seconds = this.volumes.takeLoss(instance);
    if (seconds > 0) this.writesLostIn(this.context.parts.firstInstance + instance, seconds, "restart");
  }

  quorumLostWrites(quorum: number, seconds: number): void {
    this.writesLostIn(this.context.parts.firstQuorum + quorum, seconds, "failover");
  }

  /**
   * Passes a loss of writes in the component `part` on to each service that has data and directly requires
   * `part`.
   */
  private writesLostIn(part: number, seconds: number, recovery: LossyRecovery): void {
    const { model, parts } = this.context;
    for (const role of this.rolesOf[part]) {
      const { service } = this.roles[role].data;
      const isUsed = model.services[service].terms.some((term) =>
        term.parts.some((each) => parts.of(each) === part),
      );
      if (isUsed) this.forwardLoss(part, service, seconds, recovery);
    }
  }

  private update(role: number): void {
    // Let every role mark its empty members before `refill` erases the record of which components lost their
    // data. Several roles can share one component.
    if (this.holders.isAnyWiped(this.watched)) {
      for (const { copies } of this.roles) copies.findEmpty();
      this.holders.refill(this.watched);
    }
    this.roles[role].update();
  }

  wake(role: number): void {
    const { queue } = this.context.engine;
    if (!queue.isPending(this.timer + role)) queue.schedule(this.timer + role, queue.now);
  }

  /**
   * Passes a loss of writes in the component `part` on to `service`. If `part` is the service's primary or
   * one of its standbys, the service's `PrimaryRole` decides whether the service loses those writes.
   */
  private forwardLoss(part: number, service: number, seconds: number, recovery: LossyRecovery): void {
    const role = this.roles.find(({ data }) => data.service === service);
    const member = role?.copies.members.indexOf(part) ?? NONE;
    if (member === NONE) this.losses.announce(service, seconds, recovery);
    else role?.memberLostWrites(member, seconds, recovery);
  }

  /** Returns whether `part` is the component `outer`, or runs on it at any depth of nesting. */
  private runsIn(outer: number, part: number): boolean {
    const { model, state, parts } = this.context;
    if (part === outer || part >= parts.firstDomain) return part === outer;
    if (part >= parts.firstInstance) {
      const host = state.hostOf[part - parts.firstInstance];
      return host !== NONE && this.runsIn(outer, host);
    }
    const { nestedIn } = model.hosts[part];
    return nestedIn !== undefined && this.runsIn(outer, parts.firstInstance + nestedIn);
  }
}
