import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { StateArrays } from "../../../src/kernel/arrays.ts";
import { RandomStreams, randomStreamKey } from "../../../src/kernel/streams.ts";
import { ciTest } from "../../support/cases.ts";

function streamsOf(names: readonly string[], seed = "seed", replication = 0): RandomStreams {
  const streams = new RandomStreams(new StateArrays(), names);
  streams.reseed(seed, replication);
  return streams;
}

function draws(streams: RandomStreams, stream: number, n: number): number[] {
  return Array.from({ length: n }, () => streams.uniform(stream));
}

/**
 * Returns the z-score of the correlation of `pairs`. For n independent pairs of uniforms, the sum of (u -
 * 1/2)(v - 1/2) has the variance n / 144.
 */
function correlationZ(pairs: Iterable<readonly [number, number]>): number {
  let sum = 0;
  let n = 0;
  for (const [u, v] of pairs) {
    sum += (u - 0.5) * (v - 0.5);
    n++;
  }
  return (12 * sum) / Math.sqrt(n);
}

// These golden values must never change, because every published result would change with them.
const GOLDEN_KEY = [1278347696, -1830752470, -90804014, -1855585716];
const GOLDEN_FIRST = [0.43859313484777307, 0.17171003728664525, 0.704751414557058];
const GOLDEN_SECOND = [0.47255639508981895, 0.958031430702272, 0.30395468450455865];

const PAIRS = 100_000;
const names = Array.from({ length: PAIRS + 1 }, (_, i) => `host-${i}|crash`);

/**
 * Returns a reference generator that is seeded by the documented recipe, using seedrandom objects instead of
 * flat arrays.
 */
function documentedGenerator(name: string, seed: string, replication: number): seedrandom.PRNG {
  const key = seedrandom.tychei(`quorate/1|stream|${name}|`, { state: true }).state();
  const replicationKey = seedrandom.tychei(`quorate/1|${seed}|rep=${replication}`, { state: true }).state();
  const state = {
    a: key.a ^ replicationKey.a,
    b: key.b ^ replicationKey.b,
    c: key.c ^ replicationKey.c,
    d: key.d ^ replicationKey.d,
  };
  const generator = seedrandom.tychei("", { state });
  for (let round = 0; round < 20; round++) generator.int32();
  return generator;
}

describe("streams", () => {
  test("draw what seedrandom.tychei draws from the same state, bit for bit", () => {
    const used = ["", "a", "host-1|crash", "Zürich/🐘|repair", "x".repeat(300)];
    const streams = streamsOf(used, "seed 7", 12);
    for (let stream = 0; stream < used.length; stream++) {
      const expected = documentedGenerator(used[stream], "seed 7", 12);
      for (let i = 0; i < 1000; i++) expect(streams.uniform(stream)).toBe(expected.double());
    }
  });

  test("produce the recorded golden values", () => {
    expect([...randomStreamKey("host-1|crash")]).toEqual(GOLDEN_KEY);
    const streams = streamsOf(["host-1|crash", "host-2|crash"], "2026", 3);
    expect(draws(streams, 0, 3)).toEqual(GOLDEN_FIRST);
    expect(draws(streams, 1, 3)).toEqual(GOLDEN_SECOND);
  });

  test("do not depend on other streams or on the order of draws", () => {
    const alone = draws(streamsOf(["b"]), 0, 50);
    const among = streamsOf(["a", "b", "c"]);
    draws(among, 0, 17);
    const first = draws(among, 1, 20);
    draws(among, 2, 3);
    expect([...first, ...draws(among, 1, 30)]).toEqual(alone);
  });

  test("restart when reseeded, and differ between seeds and replications", () => {
    const streams = streamsOf(["a"], "s", 1);
    const first = draws(streams, 0, 5);
    streams.reseed("s", 2);
    expect(draws(streams, 0, 5)).not.toEqual(first);
    streams.reseed("t", 1);
    expect(draws(streams, 0, 5)).not.toEqual(first);
    streams.reseed("s", 1);
    expect(draws(streams, 0, 5)).toEqual(first);
  });

  test("continue identically from a snapshot", () => {
    const arrays = new StateArrays();
    const streams = new RandomStreams(arrays, ["a", "b"]);
    streams.reseed("s", 1);
    draws(streams, 0, 5);
    const snapshot = arrays.snapshot();
    const expected = [draws(streams, 0, 5), draws(streams, 1, 5)];
    streams.reseed("s", 2);
    arrays.restore(snapshot);
    expect([draws(streams, 0, 5), draws(streams, 1, 5)]).toEqual(expected);
  });

  test("with the same name draw different numbers, and the first draws what it would alone", () => {
    const twice = streamsOf(["a", "a"]);
    const alone = draws(streamsOf(["a"]), 0, 5);
    expect(draws(twice, 0, 5)).toEqual(alone);
    expect(draws(twice, 1, 5)).not.toEqual(alone);
  });

  test("reject an invalid stream index or replication number", () => {
    const streams = streamsOf(["a"]);
    expect(() => streams.uniform(1)).toThrow(RangeError);
    expect(() => streams.uniform(-1)).toThrow(RangeError);
    expect(() => streams.reseed("s", -1)).toThrow(RangeError);
    expect(() => streams.reseed("s", 0.5)).toThrow(RangeError);
  });

  ciTest(
    "are uniform (chi-square, 100 cells, 1e6 draws of one stream and the first draws of 1e5 streams)",
    () => {
      const single = streamsOf(["a"], "chi", 0);
      const many = streamsOf(names, "chi", 0);
      const samples = [
        Float64Array.from({ length: 1_000_000 }, () => single.uniform(0)),
        Float64Array.from(names, (_, stream) => many.uniform(stream)),
      ];
      for (const sample of samples) {
        const cells = new Float64Array(100);
        for (const u of sample) cells[Math.floor(u * 100)]++;
        const expected = sample.length / 100;
        const chiSquare = cells.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
        // With 99 degrees of freedom, the statistic has the mean 99 and the variance 198.
        expect(Math.abs(chiSquare - 99) / Math.sqrt(198)).toBeLessThan(4.5);
      }
    },
  );

  ciTest("are uncorrelated serially and between neighboring names, replications and seeds", () => {
    const single = streamsOf(["a"], "correlation", 0);
    let last = single.uniform(0);
    const serial = Array.from({ length: PAIRS }, () => {
      const pair = [last, single.uniform(0)] as const;
      last = pair[1];
      return pair;
    });

    const many = streamsOf(names, "correlation", 0);
    const firsts = names.map((_, stream) => many.uniform(stream));
    const seconds = names.map((_, stream) => many.uniform(stream));

    const byReplication = Array.from({ length: PAIRS + 1 }, (_, i) => {
      single.reseed("correlation", i);
      return single.uniform(0);
    });
    const bySeed = Array.from({ length: PAIRS + 1 }, (_, i) => {
      single.reseed(String(i), 0);
      return single.uniform(0);
    });

    const z = {
      serial: correlationZ(serial),
      names: correlationZ(neighbours(firsts, 1)),
      tenNamesApart: correlationZ(neighbours(firsts, 10)),
      secondDraws: correlationZ(neighbours(seconds, 1)),
      replications: correlationZ(neighbours(byReplication, 1)),
      tenReplicationsApart: correlationZ(neighbours(byReplication, 10)),
      seeds: correlationZ(neighbours(bySeed, 1)),
    };
    for (const [what, value] of Object.entries(z)) expect(Math.abs(value), what).toBeLessThan(4.5);
  });

  ciTest("do not collide in their first 64 bits over 1e6 pairs of name and replication", () => {
    const REPLICATIONS = 100;
    const usedNames = names.slice(0, 10_000);
    const streams = new RandomStreams(new StateArrays(), usedNames);
    const seen = new BigUint64Array(REPLICATIONS * usedNames.length);
    const words = new Uint32Array(seen.buffer);
    let at = 0;
    for (let replication = 0; replication < REPLICATIONS; replication++) {
      streams.reseed("collisions", replication);
      for (let stream = 0; stream < usedNames.length; stream++) {
        // Keep the first 32 bits of each of two 53-bit numbers, which gives 64 bits of the stream.
        words[at++] = Math.floor(streams.uniform(stream) * 2 ** 32);
        words[at++] = Math.floor(streams.uniform(stream) * 2 ** 32);
      }
    }
    expect(countRepeated(seen)).toBe(0);
  });

  ciTest("have different keys for names that differ in any way", () => {
    const similar = names
      .slice(0, 20_000)
      .flatMap((name) => [name, `${name} `, [...name].reverse().join("")]);
    // Add all permutations of seven characters, all 16-bit patterns, runs of one character, and trailing
    // NULs.
    similar.push(...permutations("1234|ab").map((name) => `p${name}`));
    for (let i = 0; i < 1 << 16; i++) similar.push(`b${i.toString(2).padStart(16, "0")}`);
    for (let i = 0; i < 200; i++) similar.push("z".repeat(i), `n${"\0".repeat(i)}`);
    const distinct = [...new Set(similar)];
    const keys = new BigUint64Array(distinct.length);
    const words = new Int32Array(keys.buffer);
    // Any 64 of the 128 key bits must be unique. These 64 are the ones that differ least after a seeding
    // round.
    distinct.forEach((name, i) => {
      words.set(randomStreamKey(name).subarray(2), 2 * i);
    });
    expect(countRepeated(keys)).toBe(0);
  });
});

function* neighbours(values: readonly number[], distance: number): Generator<readonly [number, number]> {
  for (let i = 0; i + distance < values.length; i++) yield [values[i], values[i + distance]];
}

function countRepeated(values: BigUint64Array): number {
  const sorted = values.slice().sort();
  let repeated = 0;
  for (let i = 1; i < sorted.length; i++) if (sorted[i] === sorted[i - 1]) repeated++;
  return repeated;
}

function permutations(text: string): string[] {
  if (text.length <= 1) return [text];
  return [...text].flatMap((first, i) =>
    permutations(text.slice(0, i) + text.slice(i + 1)).map((rest) => first + rest),
  );
}

test("reseeding for a branch gives the same draws as seedrandom", () => {
  const streams = streamsOf(["host|crash"]);
  for (const seed of ["", "1|branch=host crash 12/rack power 3", "größe 🎲"]) {
    const reference = documentedGenerator("host|crash", seed, 7);
    streams.reseedForBranch(seed, 7);
    expect(draws(streams, 0, 2)).toEqual([reference.double(), reference.double()]);
  }
});
