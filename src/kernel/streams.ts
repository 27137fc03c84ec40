/**
 * Random streams: one per source of randomness, keyed by (seed, replication, name), so that a part's history does not
 * depend on which other parts exist or on who draws first.
 *
 * The generator is seedrandom's tyche-i (Neves and Araujo 2011) and its `double()`, bit for bit, with the four words
 * of each stream in one flat array. The state of a stream is its name's 128-bit key XOR the replication's 128-bit key,
 * then 20 rounds, as many as seedrandom runs itself after the last character of a seed. Both keys come from seedrandom.
 *
 * A stream is seeded at its first draw, so that a replication pays for the streams it uses only.
 * Cost: reseed 3 us whatever the number of streams; first draw of a stream 35 ns more than a draw; a draw 13 to 20 ns.
 * A seedrandom object per stream and replication would cost 1,300 ns each (ten thousand streams, one run).
 * A stream's name costs 1 to 5 us once, in the constructor.
 */
import seedrandom from "seedrandom";
import type { StateArrays } from "./arrays.ts";
import type { Journal } from "./journal.ts";

/** Words of a state: a, b, c, d. */
const WORDS = 4;
/** After them stands the number of the `reseed` that they follow from. */
const SEEDED = 4;
const WIDTH = 5;
const SEEDING_ROUNDS = 20;

/**
 * 128-bit key of a stream, derived from its name alone. A round of tyche-i is a bijection of the state, so names of one
 * length cannot meet once they differ unless later characters undo the difference within a round; the prefix fills the
 * state first, and the end mark keeps a name from being the continuation of a shorter one.
 */
export function streamKey(name: string): Int32Array {
  return seededState(`quorate/1|stream|${name}|`);
}

/** The state of a seedrandom.tychei generator seeded with a text. */
function seededState(text: string): Int32Array {
  const state: unknown = seedrandom.tychei(text, { state: true }).state();
  const { a, b, c, d } = state as { a: number; b: number; c: number; d: number };
  return Int32Array.of(a, b, c, d);
}

export class Streams {
  private readonly count: number;
  private readonly keys: Int32Array;
  /** State of each stream, and the key of the replication: words, then SEEDED. */
  private readonly words: Int32Array;
  private readonly replication: Int32Array;
  private readonly journal: Journal;

  /** Streams with the given names; people can call two things alike, and the later then goes by its index too. Call reseed before the first draw. */
  constructor(arrays: StateArrays, names: readonly string[]) {
    this.count = names.length;
    this.keys = new Int32Array(WORDS * names.length);
    const taken = new Set<string>();
    for (const [i, name] of names.entries()) {
      this.keys.set(streamKey(taken.has(name) ? `${name}|${i}` : name), WORDS * i);
      taken.add(name);
    }
    this.journal = arrays.journal(names.length, WIDTH);
    this.words = this.journal.int32();
    this.replication = arrays.int32(WIDTH).fill(1, SEEDED);
  }

  /**
   * Starts all streams anew for a replication (integer >= 0) of a seed. The key is part of the state: when a snapshot
   * is restored to begin a replication, reseed after it.
   */
  reseed(seed: string, replication: number): void {
    if (!Number.isSafeInteger(replication) || replication < 0) {
      throw new RangeError(`replication must be an integer >= 0, got ${replication}`);
    }
    this.replication.set(seededState(`quorate/1|${seed}|rep=${replication}`));
    this.replication[SEEDED]++;
  }

  /** Next number of a stream: 0 < u < 1, a multiple of 2^-53. RangeError for a stream that does not exist. */
  uniform(stream: number): number {
    const words = this.words;
    const at = this.open(stream);
    let a = words[at];
    let b = words[at + 1];
    let c = words[at + 2];
    let d = words[at + 3];
    // seedrandom's double(): 21 bits of one round and 32 of the next, again if all are 0.
    let result = 0;
    do {
      b = (b << 25) ^ (b >>> 7) ^ c;
      c = (c - d) | 0;
      d = (d << 24) ^ (d >>> 8) ^ a;
      a = (a - b) | 0;
      b = (b << 20) ^ (b >>> 12) ^ c;
      c = (c - d) | 0;
      d = (d << 16) ^ (c >>> 16) ^ a;
      a = (a - b) | 0;
      const top = a >>> 11;
      b = (b << 25) ^ (b >>> 7) ^ c;
      c = (c - d) | 0;
      d = (d << 24) ^ (d >>> 8) ^ a;
      a = (a - b) | 0;
      b = (b << 20) ^ (b >>> 12) ^ c;
      c = (c - d) | 0;
      d = (d << 16) ^ (c >>> 16) ^ a;
      a = (a - b) | 0;
      result = (top + (a >>> 0) / 0x100000000) / 0x200000;
    } while (result === 0);
    words[at] = a;
    words[at + 1] = b;
    words[at + 2] = c;
    words[at + 3] = d;
    return result;
  }

  /** Where the state of a stream is that is about to be drawn from. */
  private open(stream: number): number {
    this.journal.changing(stream);
    if (this.words[WIDTH * stream + SEEDED] !== this.replication[SEEDED]) this.seed(stream);
    return WIDTH * stream;
  }

  private seed(stream: number): void {
    if (!(stream >= 0 && stream < this.count)) {
      throw new RangeError(`stream ${stream} is not one of 0..${this.count - 1}`);
    }
    const key = WORDS * stream;
    let a = this.keys[key] ^ this.replication[0];
    let b = this.keys[key + 1] ^ this.replication[1];
    let c = this.keys[key + 2] ^ this.replication[2];
    let d = this.keys[key + 3] ^ this.replication[3];
    for (let round = 0; round < SEEDING_ROUNDS; round++) {
      b = (b << 25) ^ (b >>> 7) ^ c;
      c = (c - d) | 0;
      d = (d << 24) ^ (d >>> 8) ^ a;
      a = (a - b) | 0;
      b = (b << 20) ^ (b >>> 12) ^ c;
      c = (c - d) | 0;
      d = (d << 16) ^ (c >>> 16) ^ a;
      a = (a - b) | 0;
    }
    const at = WIDTH * stream;
    this.words[at + SEEDED] = this.replication[SEEDED];
    this.words[at] = a;
    this.words[at + 1] = b;
    this.words[at + 2] = c;
    this.words[at + 3] = d;
  }
}
