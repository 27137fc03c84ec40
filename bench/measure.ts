/** Timing that holds on a noisy machine: the candidates take turns, and medians are compared. */
import type { Profiler } from "node:inspector";
import { Session } from "node:inspector/promises";

/** Seconds each candidate takes, the median of `rounds` turns; the candidates run in turn within a round. */
export function takeTurns(rounds: number, candidates: readonly (() => void)[]): number[] {
  const times: number[][] = candidates.map(() => []);
  for (const candidate of candidates) candidate();
  for (let round = 0; round < rounds; round++) {
    candidates.forEach((_, turn) => {
      const which = (round + turn) % candidates.length;
      const start = process.hrtime.bigint();
      candidates[which]();
      times[which].push(Number(process.hrtime.bigint() - start) / 1e9);
    });
  }
  return times.map(median);
}

/** CPU time of some work, s. */
export function cpuOf(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** How many times as long one takes as the other for each thing it says it did: the median of pairs, after a third as many to warm up. */
export function timesAsLong(
  pairs: number,
  one: (turn: number) => number,
  other: (turn: number) => number,
): number {
  const costOf = (work: (turn: number) => number, turn: number) => {
    const start = performance.now();
    const done = work(turn);
    return (performance.now() - start) / done;
  };
  const turns = Array.from(
    { length: Math.ceil((4 * pairs) / 3) },
    (_, turn) => costOf(one, turn) / costOf(other, turn),
  );
  return median(turns.slice(-pairs));
}

/** Shares of the time of some work that are spent in, and below, the files that each pattern matches; by sampling. */
export async function sharesOf(work: () => void, patterns: readonly RegExp[]): Promise<number[]> {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.start");
  work();
  const { nodes } = (await session.post("Profiler.stop")).profile;
  session.disconnect();
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const samples = (id: number, files: RegExp, isBelow = false): number => {
    const { callFrame, hitCount = 0, children = [] } = byId.get(id) as Profiler.ProfileNode;
    const counts = isBelow || files.test(callFrame.url);
    return children.reduce((sum, child) => sum + samples(child, files, counts), counts ? hitCount : 0);
  };
  return patterns.map((files) => samples(nodes[0].id, files) / samples(nodes[0].id, /src.engine/));
}

/** Bytes in use after collecting garbage; needs node --expose-gc. Buffers are freed by the collection after the one that finds them. */
export function memoryInUse(): number {
  globalThis.gc?.();
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}

/** Prints rows of cells in aligned columns, the first one left, the others right. */
export function printTable(title: string, rows: readonly (readonly string[])[]): void {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  console.log(`\n${title}`);
  for (const row of rows) {
    console.log(
      row
        .map((cell, column) => (column === 0 ? cell.padEnd(widths[0]) : cell.padStart(widths[column])))
        .join("  "),
    );
  }
}
