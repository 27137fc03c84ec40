/** Downtime of one service in the replications in which it was down, divided by what it is booked to. */
import { Numbers } from "./numbers.ts";

/** Shorter outages, such as elections, do not last, s. */
const LASTING = 60;

export class BookedDowntime {
  /** All of it, s. */
  readonly downtimes = new Numbers();
  readonly byCause = new Division();
  /** By the level of the part at fault. */
  readonly byLevel = new Division();
  readonly byPhase = new Division();
  /** By cause: how many outages there were; how many of them lasted, and their downtime. */
  readonly outages = new Division();
  readonly lastingOutages = new Division();
  readonly lasting = new Division();
  /** Numbers of the replications in which it was down, and how many there are in all. */
  readonly #down = new Numbers();
  #replications = 0;

  /** A replication is over; its outages come right after. */
  addReplication(downtime: number, outages: number): void {
    if (outages > 0) {
      this.downtimes.push(downtime);
      this.#down.push(this.#replications);
    }
    this.#replications++;
  }

  /** What is booked to a code, in each of all replications. */
  of(division: Division, code: number): Float64Array {
    return this.inAll(division.of(code));
  }

  /** Values of the replications in which it was down, with 0 for the others between them. */
  inAll(values: Float64Array): Float64Array {
    const all = new Float64Array(this.#replications);
    const down = this.#down.values();
    for (let i = 0; i < values.length; i++) all[down[i]] = values[i];
    return all;
  }

  /** An outage of the replication added last; `phases` are its seconds in each phase. Codes are -1 for unknown. */
  addOutage(duration: number, cause: number, level: number, phases: readonly number[], weight = 1): void {
    const last = this.downtimes.length - 1;
    this.outages.add(cause, weight, last);
    if (duration >= LASTING) {
      this.lastingOutages.add(cause, weight, last);
      this.lasting.add(cause, weight * duration, last);
    }
    this.byCause.add(cause, weight * duration, last);
    this.byLevel.add(level, weight * duration, last);
    phases.forEach((seconds, phase) => {
      if (seconds > 0) this.byPhase.add(phase, weight * seconds, last);
    });
  }
}

/** Seconds, or outages, by code and replication. */
export class Division {
  readonly #byCode = new Map<number, Numbers>();

  /** Adds seconds to a code's part in replication number `index` of those with downtime: the last one, or the next. */
  add(code: number, seconds: number, index: number): void {
    let numbers = this.#byCode.get(code);
    if (numbers === undefined) {
      numbers = new Numbers();
      this.#byCode.set(code, numbers);
    }
    numbers.padTo(index);
    if (numbers.length === index) numbers.push(seconds);
    else numbers.addToLast(seconds);
  }

  get codes(): number[] {
    return [...this.#byCode.keys()];
  }

  /** Up to the last replication in which it had any. */
  of(code: number): Float64Array {
    return this.#byCode.get(code)?.values() ?? new Float64Array(0);
  }

  /** Codes with the seconds of each in `count` replications. */
  entries(count: number): [code: number, seconds: Float64Array][] {
    return [...this.#byCode].map(([code, numbers]) => {
      numbers.padTo(count);
      return [code, numbers.values()];
    });
  }
}
