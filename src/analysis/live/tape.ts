/** The state of a site at any time of a recorded history, without the simulation: its changes, wound forth and back. */
import type { Moment, MomentChanges } from "../../model/moment.ts";

export class Tape {
  readonly #state: Moment;
  /** A row that has been played holds what it replaced, so that playing it again takes it back. */
  readonly #rows: Record<keyof MomentChanges, number[]> = { times: [], parts: [], conditions: [], hosts: [] };
  #played = 0;
  #shown: Moment | undefined;

  constructor(opening: Moment) {
    this.#state = copyOf(opening);
  }

  /** Changes after the moment that was asked for last. */
  get ahead(): number {
    return this.#rows.times.length - this.#played;
  }

  append(changes: MomentChanges): void {
    for (const [name, column] of Object.entries(this.#rows)) {
      for (const value of changes[name as keyof MomentChanges]) column.push(value);
    }
  }

  /** Forgets what is after a time, s. */
  cutAfter(time: number): void {
    this.at(time);
    for (const column of Object.values(this.#rows)) column.length = this.#played;
  }

  /** After all that happened up to and including a time, s; the same object as long as nothing has changed. */
  at(time: number): Moment {
    const { times } = this.#rows;
    while (this.ahead > 0 && times[this.#played] <= time) this.#swap(this.#played++);
    while (this.#played > 0 && times[this.#played - 1] > time) this.#swap(--this.#played);
    this.#shown ??= copyOf(this.#state);
    return this.#shown;
  }

  #swap(row: number): void {
    const { parts, conditions, hosts } = this.#rows;
    const [state, part] = [this.#state, parts[row]];
    [state.conditions[part], conditions[row]] = [conditions[row], state.conditions[part]];
    [state.hosts[part], hosts[row]] = [hosts[row], state.hosts[part]];
    this.#shown = undefined;
  }
}

function copyOf({ conditions, hosts }: Moment): Moment {
  return { conditions: conditions.slice(), hosts: hosts.slice() };
}
