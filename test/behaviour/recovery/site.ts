/** A site in two rooms on any platform, in which only what a script says fails; and how long its services are then down. */
import { durations, simulate } from "../../support/simulate.ts";

export const MINUTE = 60;
export const HOUR = 3600;

interface Site {
  readonly platform: string;
  /** What is chosen of the platform: "recovery: none". */
  readonly cluster?: string;
  readonly instances?: string;
  readonly array?: string;
  readonly storage?: string;
  readonly services?: string;
  /** Lines of the script: "{at: 10d, fail: room, for: 10h}". */
  readonly script: string;
}

/** Six hosts in two rooms, three in each; the array in the first. No start gets stuck unless its instances say so. */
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
    instances: ${startingWell(instances ?? "{web: {count: 4, cpu: 4, memory: 16GB, start: 60s}}")}
services: ${services ?? "{web: {needs: web}}"}
script: [${script}]
`;
}

function startingWell(instances: string): string {
  return instances.includes("failures:") ? instances : instances.replaceAll("cpu:", "failures: none, cpu:");
}

/** Shortest, median and longest outage of the first service in so many histories, s. */
export function outage(text: string, histories = 15): { least: number; median: number; most: number } {
  const all = durations(simulate(text, histories, { checked: true })).sort((a, b) => a - b);
  if (all.length !== histories) throw new Error(`${all.length} outages in ${histories} histories`);
  return { least: all[0], median: all[all.length >> 1], most: all[all.length - 1] };
}
