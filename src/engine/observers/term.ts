/**
 * One term of a service, and why those of its parts are down that are. Most have a single culprit: one part without whose failure
 * they would be up. These are only counted, by culprit and by what they wait for; the others are tangled, and looked at one by one.
 */
import { PHASES, type Phase } from "./phases.ts";

/** In place of a culprit. */
export const UP = -1;
export const TANGLED = -2;

export class Term {
  readonly need: number;
  readonly parts: Int32Array;
  /** Of those with a culprit: how many wait in each phase. */
  readonly inPhase = new Int32Array(PHASES.length);
  private readonly downParts: Selection;
  private readonly tangledParts: Selection;
  /** By position. */
  private readonly culprit: Int32Array;
  private readonly phase: Uint8Array;
  /** By culprit: how many it keeps down. */
  readonly keptBy = new Map<number, number>();

  constructor(need: number, parts: Int32Array) {
    this.need = need;
    this.parts = parts;
    this.downParts = new Selection(parts);
    this.tangledParts = new Selection(parts);
    this.culprit = new Int32Array(parts.length).fill(UP);
    this.phase = new Uint8Array(parts.length);
  }

  /** How many more have to be up; 0 or less while it is met. */
  get lacking(): number {
    return this.need - this.parts.length + this.downParts.count;
  }

  /** Parts that are down, in their order. */
  get down(): readonly number[] {
    return this.downParts.list();
  }

  get tangled(): readonly number[] {
    return this.tangledParts.list();
  }

  /** The part at a position is UP, TANGLED, or kept down by a culprit while it waits in a phase. */
  set(position: number, culprit: number, phase: Phase): void {
    const before = this.culprit[position];
    if (before >= 0) this.inPhase[this.phase[position]]--;
    if (culprit >= 0) this.inPhase[phase]++;
    this.phase[position] = phase;
    if (culprit === before) return;
    this.culprit[position] = culprit;
    if (before === UP || culprit === UP) this.downParts.toggle(position);
    if (before === TANGLED || culprit === TANGLED) this.tangledParts.toggle(position);
    if (before >= 0) this.count(before, -1);
    if (culprit >= 0) this.count(culprit, 1);
  }

  private count(culprit: number, change: 1 | -1): void {
    const count = (this.keptBy.get(culprit) ?? 0) + change;
    if (count === 0) this.keptBy.delete(culprit);
    else this.keptBy.set(culprit, count);
  }
}

/** Some of many parts, a bit for each. */
class Selection {
  count = 0;
  private readonly parts: Int32Array;
  private readonly bits: Int32Array;
  private listed: number[] | undefined;

  constructor(parts: Int32Array) {
    this.parts = parts;
    this.bits = new Int32Array((parts.length >> 5) + 1);
  }

  toggle(position: number): void {
    const bit = 1 << (position & 31);
    this.bits[position >> 5] ^= bit;
    this.count += (this.bits[position >> 5] & bit) === 0 ? -1 : 1;
    this.listed = undefined;
  }

  list(): readonly number[] {
    if (this.listed !== undefined) return this.listed;
    const list: number[] = [];
    for (let word = 0; list.length < this.count; word++) {
      for (let bits = this.bits[word]; bits !== 0; bits &= bits - 1) {
        list.push(this.parts[32 * word + 31 - Math.clz32(bits & -bits)]);
      }
    }
    this.listed = list;
    return list;
  }
}
