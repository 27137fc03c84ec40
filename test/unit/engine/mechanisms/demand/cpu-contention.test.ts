import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { grantCpu } from "../../../../../src/engine/mechanisms/demand/cpu-contention.ts";

interface CpuRequest {
  readonly demand: number;
  readonly reserved: number;
  readonly shares: number;
}

function grants(cores: number, requests: readonly CpuRequest[]): number[] {
  const granted = new Float64Array(requests.length);
  grantCpu(
    cores,
    requests.length,
    Float64Array.from(requests, ({ demand }) => demand),
    Float64Array.from(requests, ({ reserved }) => reserved),
    Float64Array.from(requests, ({ shares }) => shares),
    granted,
  );
  return [...granted];
}

const plain = (demand: number): CpuRequest => ({ demand, reserved: 0, shares: 1000 });

describe("in worked examples, grantCpu", () => {
  it("meets all demand if there are enough cores", () => {
    expect(grants(10, [plain(4), plain(6)])).toEqual([4, 6]);
  });

  it("divides cores equally among equal instances", () => {
    expect(grants(9, [plain(5), plain(5), plain(5)])).toEqual([3, 3, 3]);
  });

  it("gives the cores that one instance does not need to the others", () => {
    expect(grants(10, [plain(2), plain(6), plain(6)])).toEqual([2, 4, 4]);
    // A level of 10/4 satisfies the first instance, and 9/3 the second. The other two get 6/2 each.
    expect(grants(10, [plain(1), plain(3), plain(8), plain(8)])).toEqual([1, 3, 3, 3]);
  });

  it("divides cores in proportion to shares", () => {
    expect(
      grants(9, [
        { demand: 10, reserved: 0, shares: 2000 },
        { demand: 10, reserved: 0, shares: 1000 },
      ]),
    ).toEqual([6, 3]);
  });

  it("grants reservations first, and divides the rest by shares", () => {
    expect(
      grants(10, [
        { demand: 9, reserved: 6, shares: 1000 },
        { demand: 9, reserved: 0, shares: 1000 },
      ]),
    ).toEqual([8, 2]);
  });

  it("releases the unused part of a reservation", () => {
    expect(grants(10, [{ demand: 1, reserved: 8, shares: 1000 }, plain(20)])).toEqual([1, 9]);
  });

  it("scales reservations down in proportion if they do not fit", () => {
    expect(
      grants(10, [
        { demand: 15, reserved: 15, shares: 1 },
        { demand: 5, reserved: 5, shares: 1000 },
      ]),
    ).toEqual([7.5, 2.5]);
  });
});

describe("for random inputs, grantCpu", () => {
  const request = fc.record({
    demand: fc.double({ min: 0, max: 64, noNaN: true }),
    reserved: fc.double({ min: 0, max: 8, noNaN: true }),
    shares: fc.integer({ min: 1, max: 16000 }),
  });
  const cases: [fc.Arbitrary<number>, fc.Arbitrary<CpuRequest[]>] = [
    fc.double({ min: 1, max: 128, noNaN: true }),
    fc.array(request, { minLength: 1, maxLength: 30 }),
  ];
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);

  it("grants the smaller of all cores and the total demand, and no instance more than its demand", () => {
    fc.assert(
      fc.property(...cases, (cores, requests) => {
        const granted = grants(cores, requests);
        expect(sum(granted)).toBeCloseTo(Math.min(cores, sum(requests.map(({ demand }) => demand))), 6);
        granted.forEach((grant, i) => {
          expect(grant).toBeLessThanOrEqual(requests[i].demand + 1e-9);
        });
      }),
      { seed: 1 },
    );
  });

  it("honors reservations that fit", () => {
    fc.assert(
      fc.property(...cases, (cores, requests) => {
        const guaranteed = requests.map(({ demand, reserved }) => Math.min(demand, reserved));
        fc.pre(sum(guaranteed) <= cores);
        const granted = grants(cores, requests);
        granted.forEach((grant, i) => {
          expect(grant).toBeGreaterThanOrEqual(guaranteed[i] - 1e-9);
        });
      }),
      { seed: 2 },
    );
  });

  it("grants all unsatisfied instances the same amount per share, and no instance more", () => {
    fc.assert(
      fc.property(...cases, (cores, requests) => {
        const guaranteed = requests.map(({ demand, reserved }) => Math.min(demand, reserved));
        fc.pre(sum(guaranteed) <= cores);
        const perShare = grants(cores, requests).map(
          (grant, i) => (grant - guaranteed[i]) / requests[i].shares,
        );
        const unsatisfied = perShare.filter((_, i) => grants(cores, requests)[i] < requests[i].demand - 1e-6);
        fc.pre(unsatisfied.length > 0);
        const level = Math.max(...unsatisfied);
        expect(level - Math.min(...unsatisfied)).toBeLessThan(1e-9);
        for (const filled of perShare) expect(filled).toBeLessThanOrEqual(level + 1e-9);
      }),
      { seed: 3 },
    );
  });
});
