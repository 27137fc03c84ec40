/**
 * Tests the block bootstrap of an outage record. Every moment of the record is equally likely to be replayed
 * at any time. An outage of length d in a record of length L therefore begins k B / L times on average in k
 * blocks of length B, wherever it falls within a block.
 */
import { writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { cases } from "../../support/cases.ts";
import { type Simulated, totals, zScore } from "../../support/simulate.ts";
import { simulateFile } from "../../support/simulate-file.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const HOUR = 3600;
const REPLICATIONS = cases(800);

function bootstrapped(csv: string, blocks: number, block: number, until: number): Simulated {
  writeFileSync(inFolder("outages.csv"), csv);
  return simulateFile(
    {
      initialState: "new",
      horizon: `${blocks * block}h`,
      clusters: { prod: { platform: "plain", hosts: { host: { count: 3 } } } },
      services: { one: { needs: "prod" }, two: { needs: "2 of prod" } },
      script: { file: "outages.csv", from: "0h", until: `${until}h`, shuffled: `${block}h` },
    },
    inFolder("s.yaml"),
    REPLICATIONS,
  );
}

/** Returns the start times of a service's outages in one replication, in seconds. */
const starts = ({ outages }: Simulated, service: number, replication: number) =>
  [...outages.start_s].filter(
    (_, i) => outages.service[i] === service && outages.replication[i] === replication,
  );

describe("a bootstrapped record", () => {
  const [k, B, L, d] = [10, 24, 240, 7];

  it("has the record's mean downtime, less what the horizon cuts off and what overlaps between blocks", () => {
    const simulated = bootstrapped(`what,from,until\nprod/host-01,100h,${100 + d}h\n`, k, B, L);
    const begun = (k * B) / L;
    // In the last block the outage begins uniformly, and the horizon cuts it if it begins in the last d hours.
    const cutOff = (B / L) * ((d * d) / (2 * B));
    // An outage reaches x <= d hours into the next block, whose outage may begin within those x hours. The
    // expected overlap is an integral over x with the density 1 / L^2.
    const common = ((k - 1) * (d * d * d)) / (6 * L * L);
    const hours = totals(simulated, "downtime_s").map((seconds) => seconds / HOUR);
    expect(Math.abs(zScore(hours, begun * d - cutOff - common))).toBeLessThan(3.5);
  });

  it("starts outages at times that are uniform over the horizon", () => {
    const simulated = bootstrapped("what,from,until\nprod/host-01,100h,100.001h\n", k, B, L);
    const times = Array.from({ length: REPLICATIONS }, (_, r) => starts(simulated, 0, r)).flat();
    expect(Math.abs(zScore(times, (k * B * HOUR) / 2))).toBeLessThan(3.5);
    // The number of outages is binomial, because each block covers a tenth of the record and has at most one.
    const counts = totals(simulated, "outages");
    const squares = counts.map((count) => (count - 1) * (count - 1));
    expect(Math.abs(zScore(counts, 1))).toBeLessThan(3.5);
    expect(Math.abs(zScore(squares, k * (B / L) * (1 - B / L)))).toBeLessThan(3.5);
  });

  it("keeps the events of a block together, even where the block wraps around the end of the record", () => {
    // Across the end of the record, host-02 fails an hour after host-01: at 239.5 h and at 0.5 h.
    const csv = "what,from,until\nprod/host-02,0.5h,3.5h\nprod/host-01,239.5h,242.5h\n";
    const simulated = bootstrapped(csv, k, B, L);
    const both = totals(simulated, "outages", 1);
    // Both failures are in one block if the block begins in the right B - 1 of L hours. The chance that one
    // failure ends a block and the other begins the next adds only 0.001.
    expect(Math.abs(zScore(both, k * ((B - 1) / L)))).toBeLessThan(3.5);
  });

  it("is replayed cyclically from a random start if it is one block long", () => {
    const csv = "what,from,until\nprod/host-01,30h,31h\nprod/host-02,60h,61h\n";
    const simulated = bootstrapped(csv, 3, 100, 100);
    expect(new Set(simulated.activity.incidents)).toEqual(new Set([6]));
    const times = [...simulated.incidents.start_s].map((seconds) => seconds / HOUR);
    for (let first = 0; first < times.length; first += 2) {
      const between = times[first + 1] - times[first];
      expect(Math.min(Math.abs(between - 30), Math.abs(between - 70))).toBeLessThan(1e-6);
    }
  });
});
