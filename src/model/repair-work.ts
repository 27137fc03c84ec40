/** Describes the repairs that wait for a crew, by the workload that they create. */
import { isNever, mean } from "../kernel/distributions.ts";
import type { Model } from "./model.ts";

/** One kind of failure that a crew repairs, described by the workload that it creates. */
export interface RepairWork {
  /** One of its sources, as defined by `FailureSourceNumbers`. */
  readonly source: number;
  /** How often this work arises, per second. */
  readonly rate: number;
  /** The number of repairs that one occurrence requires at the same time. */
  readonly repairs: number;
  /** The mean duration of one repair, in seconds. */
  readonly takes: number;
  /** The share of the failures of its sources that cause this work. The default is 1. */
  readonly share?: number;
}

/** Returns the failure processes whose repairs wait for a member of `crew`. */
export function queueOf({ processes }: Model, crew: number): number[] {
  return processes.flatMap((process, index) =>
    process.crew === crew && process.owner !== "service" && !isNever(process.repair) ? index : [],
  );
}

/**
 * Returns one entry for each group of processes in `queue` with the same mean lifetime and repair time, and
 * one for each common cause that can fail any of them.
 */
export function workOf({ processes, commonCauses }: Model, queue: readonly number[]): RepairWork[] {
  const takes = (process: number): number => mean(processes[process].repair);
  const lifetime = (process: number): number => mean(processes[process].lifetime);
  const queued = new Set(queue);
  const kinds = new Map<string, number[]>();
  for (const process of queue) {
    const key = `${lifetime(process)} ${takes(process)}`;
    const alike = kinds.get(key) ?? [];
    alike.push(process);
    kinds.set(key, alike);
  }
  return [
    ...Array.from(kinds.values(), (alike) => ({
      source: alike[0],
      rate: alike.length / lifetime(alike[0]),
      repairs: 1,
      takes: takes(alike[0]),
    })),
    ...commonCauses.flatMap(({ interval, probability, processes: victims }, cause) => {
      const hit = victims.filter((process) => queued.has(process));
      if (hit.length === 0) return [];
      const expected = probability * hit.length;
      const rate = Math.min(1, expected) / mean(interval);
      return { source: processes.length + cause, rate, repairs: Math.max(1, expected), takes: takes(hit[0]) };
    }),
  ];
}
