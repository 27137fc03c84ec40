/**
 * A two-room test site on any platform, in which only scripted failures happen, and a helper that measures
 * its outages.
 */
import { durations, simulate } from "../../support/simulate.ts";

export const MINUTE = 60;
export const HOUR = 3600;

interface Site {
  readonly platform: string;
  /** An additional YAML line for the cluster, such as "recovery: none". */
  readonly cluster?: string;
  readonly instances?: string;
  readonly array?: string;
  readonly storage?: string;
  readonly services?: string;
  /** The script entries in YAML, such as "{at: 10d, fail: room, for: 10h}". */
  readonly script: string;
}

/**
 * Returns the YAML of a scenario with two rooms of three hosts each, and an array in the first room. Starts
 * never get stuck unless `instances` defines failures.
 */
export function site({ platform, cluster, instances, array, storage, services, script }: Site): string {
  return `
horizon: 20d
only: script
domains:
  room: {count: 2, failures: none}
  array: {in: room-1, ${array ?? "start: 0s"}, failures: none}
  switch: {count: 2, in: room, start: 150s, failures: none}
clusters:
  prod:
    platform: ${platform}
    storage: ${storage ?? "array"}
    ${cluster ?? ""}
    hosts: {host: {count: 6, cpu: 32, memory: 256GiB, in: room, needs: switch, start: 10m, failures: none}}
    instances: ${withoutDefaultFailures(instances ?? "{web: {count: 4, cpu: 4, memory: 16GB, start: 60s}}")}
services: ${services ?? "{web: {needs: web}}"}
script: [${script}]
`;
}

function withoutDefaultFailures(instances: string): string {
  return instances.includes("failures:") ? instances : instances.replaceAll("cpu:", "failures: none, cpu:");
}

/**
 * Returns the shortest, median and longest outage of the first service, in seconds. Throws unless there are
 * as many outages as `replications`.
 */
export function outage(text: string, replications = 15): { least: number; median: number; most: number } {
  const sorted = durations(simulate(text, replications, { checked: true })).sort((a, b) => a - b);
  if (sorted.length !== replications)
    throw new Error(`${sorted.length} outages in ${replications} histories`);
  return { least: sorted[0], median: sorted[sorted.length >> 1], most: sorted[sorted.length - 1] };
}
