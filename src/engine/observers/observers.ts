/** Everything that is measured in a replication: who listens, and the rows of all tables for whoever runs replications. */

import type { ColumnLog } from "../../tables/column-log.ts";
import type { ColumnArray, ColumnBatch, Table } from "../../tables/table.ts";
import { Blame } from "../attribution/blame.ts";
import { PartTimes } from "../attribution/part-times.ts";
import { type Holders, Reasons } from "../attribution/reasons.ts";
import type { Context } from "../mechanisms/context.ts";
import { EVENT_NAMES, type Events } from "../mechanisms/events.ts";
import { Activity } from "./activity.ts";
import { Availability } from "./availability.ts";
import { Incidents } from "./incidents.ts";
import { MigrationRows } from "./migration-rows.ts";
import { RuleViolations } from "./rule-violations.ts";

export interface ObservedSnapshot {
  readonly logs: readonly (readonly ColumnArray[])[];
  readonly open: Int32Array;
}

export class Observers {
  /** In the order in which they are to be told. */
  readonly listeners: readonly Partial<Events>[];
  readonly reasons: Reasons;
  private readonly partTimes: PartTimes;
  private readonly incidents: Incidents;
  private readonly blame: Blame;
  private readonly availability: Availability;
  private readonly activity: Activity;
  private readonly violations: RuleViolations;
  private readonly logs: readonly ColumnLog<Table>[];
  /** Logs that a branch leaves as they were, and their lengths when each of those under way began. */
  private readonly ofOrdinary: readonly ColumnLog<Table>[];
  private readonly marks: number[][] = [];
  private replication = 0;
  /** By log: its first row of the replication under way. */
  private firstRows: readonly number[] = [];

  /** With `withMigrations` there is one row per live migration. */
  constructor(context: Context, holders: Holders, withMigrations: boolean) {
    this.partTimes = new PartTimes(context);
    const reasons = new Reasons(context, holders);
    this.reasons = reasons;
    this.incidents = new Incidents(context, this.partTimes);
    this.blame = new Blame(context, reasons, this.incidents, this.partTimes);
    this.availability = new Availability(context, this.incidents, this.blame);
    this.activity = new Activity(context);
    this.violations = new RuleViolations(context, this.incidents);
    const migrations = withMigrations ? [new MigrationRows(context)] : [];
    this.listeners = [
      this.bookingBefore(reasons),
      reasons,
      this.incidents,
      this.availability,
      this.activity,
      this.violations,
      ...migrations,
    ];
    this.ofOrdinary = [this.violations.rows, ...migrations.map(({ rows }) => rows)] as ColumnLog<Table>[];
    this.logs = [
      this.availability.totals,
      this.activity.rows,
      this.availability.outages,
      this.blame.chains,
      this.blame.parts,
      this.violations.rows,
      this.incidents.rows,
      ...migrations.map(({ rows }) => rows),
    ] as readonly ColumnLog<Table>[];
  }

  /** Whatever changes the reasons why things are down, the time up to then is booked first to those that held. */
  private bookingBefore(reasons: Reasons): Partial<Events> {
    const settle = () => this.blame.settle();
    return Object.fromEntries(EVENT_NAMES.filter((name) => name in reasons).map((name) => [name, settle]));
  }

  /** A replication begins. */
  begin(replication: number): void {
    this.replication = replication;
    this.firstRows = this.logs.map(({ length }) => length);
    this.reasons.changes.addAll();
    this.incidents.begin();
    this.violations.begin();
  }

  /** What is observed from here on happens in a branch of the history. */
  beginBranch(): void {
    this.incidents.beginBranch();
    this.marks.push(this.ofOrdinary.map(({ length }) => length));
  }

  /** The branch is over, whose outages and incidents stay; all else that is recorded is of the ordinary history only. */
  endBranch(): void {
    this.reasons.changes.addAll();
    this.incidents.endBranch();
    const lengths = this.marks.pop() ?? [];
    this.ofOrdinary.forEach((log, index) => {
      log.truncate(lengths[index]);
    });
  }

  /** The history under way has reached the horizon, which cuts off what goes on. */
  cutOff(): void {
    this.blame.settle();
    this.availability.cutOff();
    this.incidents.cutOff();
    this.partTimes.cutOff();
  }

  /** The replication has reached its horizon after so many events. */
  end(events: number): void {
    this.cutOff();
    this.availability.end();
    this.blame.end();
    this.violations.end();
    this.activity.end(events, this.incidents.count);
    this.incidents.end();
    this.logs.forEach(({ columns, length }, index) => {
      columns.variant.fill(0, this.firstRows[index], length);
      columns.replication.fill(this.replication, this.firstRows[index], length);
    });
  }

  /** Counted so far in the replication: the `FIGURES` of all services, one kind after the other. */
  counted(): Float64Array {
    return this.availability.counted();
  }

  /** The rows collected since the last call, and forgets them. */
  take(): ColumnBatch[] {
    return this.logs.map((log) => log.take());
  }

  /** What has been recorded so far and is not in the engine's arrays, for a snapshot. */
  copy(): ObservedSnapshot {
    return {
      logs: this.logs.map((log) => log.table.columns.map((_, column) => log.view(column).slice())),
      open: this.incidents.copyOpen(),
    };
  }

  /** Goes back to a copy. */
  restore({ logs, open }: ObservedSnapshot): void {
    this.logs.forEach((log, index) => {
      log.clear();
      log.addRows(logs[index], 0, logs[index][0].length);
    });
    this.reasons.changes.addAll();
    this.incidents.restoreOpen(open);
  }
}
