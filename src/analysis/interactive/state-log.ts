/**
 * Reconstructs the state of a site at any recorded time without simulating, by applying and undoing a log of
 * state changes.
 */
import type { SiteMoment, SiteMomentChanges } from "../../model/moment.ts";

export class SiteStateHistory {
  readonly #state: SiteMoment;
  /**
   * The logged state changes, one per row. Applying a row swaps its values with those of the current state,
   * so applying it again undoes it.
   */
  readonly #rows: Record<keyof SiteMomentChanges, number[]> = {
    times: [],
    parts: [],
    conditions: [],
    hosts: [],
  };
  #played = 0;
  #shown: SiteMoment | undefined;

  constructor(opening: SiteMoment) {
    this.#state = copyOf(opening);
  }

  /** The number of logged changes after the most recently requested time. */
  get ahead(): number {
    return this.#rows.times.length - this.#played;
  }

  append(changes: SiteMomentChanges): void {
    for (const [name, column] of Object.entries(this.#rows)) {
      for (const value of changes[name as keyof SiteMomentChanges]) column.push(value);
    }
  }

  /** Discards all changes after `time`, in seconds. */
  cutAfter(time: number): void {
    this.at(time);
    for (const column of Object.values(this.#rows)) column.length = this.#played;
  }

  /**
   * Returns the state after all changes up to and including `time`, in seconds. The same object is returned
   * until the state changes.
   */
  at(time: number): SiteMoment {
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

function copyOf({ conditions, hosts }: SiteMoment): SiteMoment {
  return { conditions: conditions.slice(), hosts: hosts.slice() };
}
