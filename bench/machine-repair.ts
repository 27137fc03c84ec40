/**
 * Defines the machine-repair benchmark: 1,000 hosts fail (mean 1,000 h) and are repaired (mean 10 h), and a
 * service needs 985 of them. It exists as a scenario for the full engine, with incidents, observers and
 * outage rows, and as a specialized loop over flatqueue that uses the same random streams and distributions.
 */
import FlatQueue from "flatqueue";
import { StateArrays } from "../src/kernel/arrays.ts";
import { exponential, sample } from "../src/kernel/distributions.ts";
import { RandomStreams } from "../src/kernel/streams.ts";

const HOSTS = 1_000;
const NEEDED = 985;
const HOUR = 3_600;
const YEARS = 10;
const HORIZON = YEARS * 8_760 * HOUR;

export const MACHINE_REPAIR = `
horizon: ${YEARS}y
clusters:
  shop:
    platform: plain
    hosts: {host: {count: ${HOSTS}, failures: {breakdown: {mtbf: 1000h, mttr: 10h}}}}
services:
  line: {needs: "${NEEDED} of shop"}
`;

/**
 * Simulates one replication of the machine-repair model with a hand-coded event loop instead of the engine,
 * and returns the number of events.
 */
export function specializedLoop(replication: number): number {
  const names = Array.from(
    { length: 2 * HOSTS },
    (_, i) => `host ${i >> 1}|${i % 2 === 0 ? "lifetime" : "repair"}`,
  );
  const streams = new RandomStreams(new StateArrays(), names);
  streams.reseed("bench", replication);
  const lifetime = exponential(1_000 * HOUR);
  const repair = exponential(10 * HOUR);
  const queue = new FlatQueue<number>();
  const isUp = new Uint8Array(HOSTS).fill(1);
  for (let host = 0; host < HOSTS; host++) queue.push(host, sample(lifetime, streams, 2 * host));
  let up = HOSTS;
  let downSince = 0;
  let downtime = 0;
  let events = 0;
  for (;;) {
    const now = queue.peekValue() ?? 0;
    if (now > HORIZON) break;
    const host = queue.pop() ?? 0;
    events++;
    if (isUp[host] === 1) {
      isUp[host] = 0;
      if (up-- === NEEDED) downSince = now;
      queue.push(host, now + sample(repair, streams, 2 * host + 1));
    } else {
      isUp[host] = 1;
      if (++up === NEEDED) downtime += now - downSince;
      queue.push(host, now + sample(lifetime, streams, 2 * host));
    }
  }
  if (!(downtime > 0)) throw new Error("the special-purpose loop simulated no outage");
  return events;
}
