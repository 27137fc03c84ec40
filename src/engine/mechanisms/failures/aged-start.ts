/** Gives the failure processes that have a memory their ages at the start of a settled replication. */
import { mean } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  hasMemory,
  restartsOwner,
  type ScheduledRenewal,
  scheduledRenewalsOf,
} from "../../../model/start/lifetimes.ts";
import { processesWithoutLongRun } from "../../../model/start/no-long-run.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Failures } from "./failures.ts";
import { InitialAges } from "./initial-ages.ts";

/** The failure processes of one component that renew each other. */
interface ProcessGroup {
  readonly processes: readonly number[];
  readonly renewals: readonly ScheduledRenewal[];
  readonly stream: number;
}

export class AgedStart implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly ages: InitialAges;
  private readonly groups: readonly ProcessGroup[] = [];
  /** For each component, the failure processes that end with its restart. */
  private readonly restarting: ReadonlyMap<number, readonly number[]> = new Map();

  constructor(context: MechanismContext, failures: Failures) {
    this.context = context;
    this.failures = failures;
    this.ages = new InitialAges(context);
    const { model, start, parts, engine } = context;
    const { processes } = model;
    if (start.state === "new" || !processes.some(hasMemory)) return;
    const transient = processesWithoutLongRun(model);
    const lasting = [...processes.keys()].filter((index) => {
      const { owner, subject } = processes[index];
      return !transient.has(index) && (owner !== "host" || model.hosts[subject].joins === undefined);
    });
    const ownerOf = (index: number): number => parts.ownerOf(processes[index]);
    const restarting = lasting.filter((index) => restartsOwner(processes[index]));
    this.restarting = new Map(groupByKey(restarting, ownerOf));
    const renewsOthers = (index: number): boolean =>
      typeof processes[index].renewed === "string" && restartsOwner(processes[index]);
    this.groups = groupByKey(
      lasting.filter((index) => hasMemory(processes[index])),
      (index) => (renewsOthers(index) ? `component ${ownerOf(index)}` : `process ${index}`),
    ).map(([, members]) => ({
      processes: members,
      renewals: scheduledRenewalsOf(model, processes[members[0]]),
      stream: engine.stream(`${processes[members[0]].name}|age`),
    }));
  }

  /** Replaces the new lifetimes that `Failures.start` has begun. */
  start(): void {
    for (const group of this.groups) {
      const { processes, renewals, stream } = group;
      const members = processes.map((index) => this.context.model.processes[index]);
      const restartRate = this.restartRateOf(group);
      const { since, lengths } = this.ages.draw({ members, renewals, restartRate }, stream);
      for (const [i, process] of processes.entries()) this.failures.resume(process, since, lengths[i]);
    }
  }

  /** The other failures are taken to have constant rates. */
  private restartRateOf({ processes }: ProcessGroup): number {
    const { model, parts } = this.context;
    const first = model.processes[processes[0]];
    if (typeof first.renewed !== "string") return 0;
    const others = [...this.carriersOf(parts.ownerOf(first))]
      .flatMap((part) => this.restarting.get(part) ?? [])
      .filter((process) => !processes.includes(process));
    return sumBy(others, (process) => 1 / mean(this.failures.lifetime[process]));
  }

  /** Returns `part`, and the hosts, VMs and domains that each stop it at once when they fail. */
  private carriersOf(part: number): Set<number> {
    const { model, state, parts } = this.context;
    const carriers = new Set([part]);
    for (const each of carriers) {
      const host = state.hostOf[each - parts.firstInstance] ?? NONE;
      if (host !== NONE) carriers.add(host);
      const nestedIn = model.hosts[each]?.nestedIn;
      if (nestedIn !== undefined) carriers.add(parts.firstInstance + nestedIn);
      const { requirements = [] } = model.hosts[each] ?? model.domains[each - parts.firstDomain] ?? {};
      for (const { effect, need, domains, after } of requirements)
        if (effect === "down" && need === domains.length && after === undefined)
          for (const domain of domains) carriers.add(parts.firstDomain + domain);
    }
    return carriers;
  }
}
