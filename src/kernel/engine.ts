/**
 * The shared resources of a simulation. Mechanisms request state arrays, timers and random streams in their
 * constructors. `seal` then creates the event queue and the streams for all of them.
 */
import { StateArrays } from "./arrays.ts";
import { EventQueue } from "./event-queue.ts";
import { RandomStreams } from "./streams.ts";
import { Timers } from "./timers.ts";

export class Engine {
  readonly start: number;
  readonly arrays = new StateArrays();
  /**
   * Arrays for accumulated statistics. Importance sampling injects a failure, simulates its consequences and
   * then rolls the simulation back. That rollback restores `arrays`, but leaves these statistics unchanged.
   */
  readonly counts = new StateArrays();
  readonly timers = new Timers();
  private readonly streamNames: string[] = [];
  /** The event queue. Like `streams`, it is undefined until `seal` is called. */
  queue!: EventQueue;
  streams!: RandomStreams;

  /**
   * `start` is the time at which a replication begins, in seconds. It is negative if there is a default
   * warm-up, so neither 0 nor -1 can stand for "long ago" or "never".
   */
  constructor(start = 0) {
    this.start = start;
  }

  /** Registers a random stream that is seeded from `name`, and returns its index. */
  stream(name: string): number {
    return this.streamNames.push(name) - 1;
  }

  /** Creates the event queue and the random streams. No timer or stream can be registered afterward. */
  seal(): void {
    this.queue = new EventQueue(this.arrays, this.timers.count, this.start);
    this.streams = new RandomStreams(this.arrays, this.streamNames);
  }
}
