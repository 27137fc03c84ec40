/** Small scenarios for tests. `«` marks where a problem is expected; it is not part of the text. */

export const SMALL = `title: small
domains:
  feed: {count: 2}
  rack: {count: 2, needs: 1 of feed, failures: {outage: {mtbf: 5y, mttr: 4h}}}
  net: {kind: network, in: rack-1}
people:
  engineers: {count: 1}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts:
      host:
        count: 4
        cpu: 16
        memory: 128GiB
        in: rack
        needs: net
        failures: {from: none, crash: {mtbf: 1y, repair: 10m, by: engineers}}
    pools:
      gold: {shares: high, reserved: {cpu: 4, memory: 16GiB}}
    instances:
      cp: {count: 3, cpu: 4, memory: 8GiB, pool: gold, apart: host}
      web: {count: 4, cpu: 2, memory: 4GiB}
services:
  api: {quorum: {etcd: cp}, objective: 99.9%}
  web: {needs: [50% of web, api]}
`;

export interface Marked {
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

/** Returns `SMALL` with `original` replaced, and the position of the « that `replacement` must contain. */
export function marked(original: string, replacement: string): Marked {
  if (SMALL.split(original).length !== 2) throw new Error(`${original} is not there exactly once`);
  if (!replacement.includes("«")) throw new Error("the replacement has no mark");
  const text = SMALL.replace(original, () => replacement);
  const before = text.slice(0, text.indexOf("«")).split("\n");
  return { text: text.replace("«", ""), line: before.length, column: (before.at(-1) ?? "").length + 1 };
}
