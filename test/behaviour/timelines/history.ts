/**
 * A history that can be read: runs one replication of a scenario and writes down what happens, in words, with the time.
 * Tests give every clock a fixed value and then state the whole story, line by line.
 */

import type { EventName } from "../../../src/engine/mechanisms/events.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import type { Model } from "../../../src/model/model.ts";
import { causeNames, partNames } from "../../../src/model/parts.ts";
import type { Table } from "../../../src/tables/table.ts";
import {
  ACTIVITY,
  CHAINS,
  INCIDENTS,
  OUTAGES,
  PARTS,
  REPLICATIONS,
  VIOLATIONS,
} from "../../../src/tables/tables.ts";

import { modelOf, type Part } from "./story.ts";

export const DAY = 24 * 3600;

interface Happening {
  readonly time: number;
  readonly incident: number;
  /** "vm-1 runs": the name without its cluster, and what it does. */
  readonly what: string;
}

/** Rows of a table by column, names in place of codes where the test needs them. */
export type Row<T extends Table> = Record<T["columns"][number]["name"], number>;

export class History {
  readonly model: Model;
  readonly simulation: Simulation;
  readonly happened: Happening[] = [];

  constructor(story: Part) {
    this.model = modelOf(story);
    this.simulation = new Simulation(this.model, { checked: true, conditions: true });
    this.#listen();
  }

  /** Runs from 0 to the horizon; what happened is then in `happened` and in the tables. */
  run(seed = "story"): this {
    this.simulation.run(seed, 0);
    return this;
  }

  /** Begins, and stops at a time, s; `advance` of the simulation goes on. */
  runUntil(time: number, seed = "story"): this {
    this.simulation.begin(seed, 0);
    this.simulation.advance(time);
    return this;
  }

  /** "offset what" of all that happened from `start` s on and before `end`, as far as it matches. */
  since(start: number, matching = /./, end = Number.POSITIVE_INFINITY): string[] {
    return this.happened
      .filter(({ time, what }) => time >= start && time < end && matching.test(what))
      .map(({ time, what }) => `${rounded(time - start)} ${what}`);
  }

  /** Times of everything whose description matches, s. */
  times(matching: RegExp): number[] {
    return this.happened.filter(({ what }) => matching.test(what)).map(({ time }) => time);
  }

  /** Host an instance is on now, without the name of its cluster; "nowhere". */
  hostOf(instance: string): string {
    const { state } = this.simulation.context;
    const host = state.hostOf[this.#index(this.model.instances, instance)];
    return host < 0 ? "nowhere" : short(this.model.hosts[host].name);
  }

  /** Hosts of the instances whose short names begin so, in their order. */
  hostsOf(prefix: string): string[] {
    return this.model.instances
      .map(({ name }) => short(name))
      .filter((name) => name.startsWith(prefix))
      .map((name) => this.hostOf(name));
  }

  /** Rows of the tables of this replication; to be asked for once, after `run`. */
  tables() {
    const batches = this.simulation.take();
    const rows = <T extends Table>(table: T): Row<T>[] => {
      const batch = batches.find((candidate) => candidate.table === table.name);
      if (batch === undefined) throw new Error(`no rows of ${table.name}`);
      return Array.from({ length: batch.rows }, (_, row) =>
        Object.fromEntries(table.columns.map(({ name }, column) => [name, batch.columns[column][row]])),
      ) as Row<T>[];
    };
    return {
      replications: rows(REPLICATIONS),
      activity: rows(ACTIVITY)[0],
      outages: rows(OUTAGES).map((row) => this.#named(row)),
      chains: rows(CHAINS).map((row) => this.#named(row)),
      parts: rows(PARTS).map((row) => ({ ...this.#named({ ...row, cause: -1 }), service: row.service })),
      incidents: rows(INCIDENTS).map((row) => this.#named(row)),
      violations: rows(VIOLATIONS).map((row) => this.#named(row)),
    };
  }

  #named<R extends { cause: number; part: number }>(row: R) {
    const names = partNames(this.model);
    const causes = causeNames(this.model);
    return { ...row, cause: causes[row.cause] ?? "none", part: short(names[row.part] ?? "none") };
  }

  #index(things: readonly { readonly name: string }[], name: string): number {
    const index = things.findIndex((thing) => short(thing.name) === name);
    if (index < 0) throw new Error(`there is no ${name}`);
    return index;
  }

  /** Hears of everything before all others. */
  #listen(): void {
    const { model, simulation } = this;
    const { events, parts, state } = simulation.context;
    const names = partNames(model).map(short);
    const instance = (index: number) => short(model.instances[index].name);
    const host = (index: number) => short(model.hosts[index].name);
    const hostOf = (index: number) => host(state.hostOf[index]);
    const tell = (what: string) => this.#tell(what);
    const { incidentOpened } = events;
    events.incidentOpened = (cause, part) => {
      // Only then it has a number.
      incidentOpened(cause, part);
      tell(`incident of ${names[part]}`);
    };
    before(events, "hostLost", (index) => tell(`${host(index)} down`));
    before(events, "hostReturned", (index) => tell(`${host(index)} back`));
    for (const told of [events, simulation.recordOnly]) {
      before(told, "instanceLost", (index) => tell(`${instance(index)} lost`));
    }
    before(events, "instanceStarting", (index) => tell(`${instance(index)} starts on ${hostOf(index)}`));
    before(events, "instanceRunning", (index) => tell(`${instance(index)} runs`));
    before(events, "instanceStranded", (index) => tell(`${instance(index)} stranded`));
    before(events, "restartFailed", (index) => tell(`${instance(index)} not powered on`));
    before(events, "leaderElected", (index) => tell(`${model.quorums[index].name} elects`));
    before(events, "quorumLost", (index) => tell(`${model.quorums[index].name} without majority`));
    before(events, "dataLost", (index) => tell(`${model.quorums[index].name} loses its data`));
    before(events, "volumeDown", (index) => tell(`volume of ${instance(index)} down`));
    before(events, "volumeLost", (index) => tell(`volume of ${instance(index)} lost`));
    before(events, "pieceRebuilt", (index) => tell(`${short(model.stores[index].name)} rebuilt`));
    before(events, "maintenanceBegan", (index) => tell(`maintenance of ${host(index)}`));
    before(events, "hostDeclaredDead", (index) => tell(`${host(index)} declared dead`));
    const { firstQuorum, firstInstance, firstDomain, firstService } = parts;
    before(simulation.recordOnly, "partChanged", (service) => tell(`${names[service]} down`));
    before(events, "partChanged", (part, up) => {
      if (part >= firstService) tell(`${names[part]} ${up ? "up" : "down"}`);
      const isInstance = part >= firstInstance && part < firstDomain;
      if (isInstance || (part >= firstQuorum && part < firstQuorum + model.quorums.length)) {
        tell(`${names[part]} ${up ? "available" : "unavailable"}`);
      }
    });
  }

  #tell(what: string): void {
    const { now, incident } = this.simulation.context.engine.queue;
    this.happened.push({ time: now, incident, what });
  }
}

/** Calls `listener` whenever a method of this one object is called, before the method itself. */
function before(
  object: object,
  method: EventName,
  listener: (subject: number, detail: unknown) => void,
): void {
  const own: unknown = Reflect.get(object, method);
  if (typeof own !== "function") throw new Error(`there is no ${method} to listen to`);
  const value = (...parameters: unknown[]): unknown => {
    Reflect.apply(listener, undefined, parameters);
    return Reflect.apply(own, object, parameters);
  };
  Object.defineProperty(object, method, { value });
}

function short(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}

/** Milliseconds: times far from 0 carry no finer difference. */
function rounded(time: number): number {
  return Math.round(time * 1000) / 1000;
}
