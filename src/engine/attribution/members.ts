/**
 * The parts that a term of a service counts, and why those are down that are. Most have a single culprit: one incident without which they
 * would be up. These are only counted, by the part with which that began and by what they wait for; the others are tangled, and looked
 * at: one for all that are of a kin.
 */
import { Bits } from "../../kernel/bits.ts";
import { NONE } from "../../kernel/none.ts";
import { NOTHING, PHASES, type Phase } from "./phases.ts";

/** In place of a culprit. */
export const UP = -1;
export const TANGLED = -2;

/** How many of the members are down because of one part. */
interface Share {
  readonly part: number;
  count: number;
}

/** Tangled members of which the same is to be said: how many, and one of them. */
export interface Kin {
  readonly key: number;
  count: number;
  position: number;
}

const NO_SHARE: Share = { part: NONE, count: 0 };

export class Members {
  readonly parts: Int32Array;
  /** Of those with a culprit: how many wait in each phase. */
  readonly inPhase = PHASES.map(() => 0);
  /** By the part with which a culprit began. */
  readonly keptBy = new Map<number, Share>();
  private readonly downParts: Bits;
  private readonly kins = new Map<number, Kin>();
  /** The same as a list, until one comes or goes. */
  private listed: Kin[] | undefined = [];
  /** By position. */
  private readonly culprit: Int32Array;
  private readonly phase: Uint8Array;
  private readonly share: Share[];
  private readonly kin: (Kin | undefined)[];
  /** Neighbours mostly have the same. */
  private lastShare = NO_SHARE;

  constructor(parts: Int32Array) {
    this.parts = parts;
    this.downParts = new Bits(parts.length, (length) => new Int32Array(length));
    this.culprit = new Int32Array(parts.length).fill(UP);
    this.phase = new Uint8Array(parts.length);
    this.share = Array.from(parts, () => NO_SHARE);
    this.kin = Array.from(parts, () => undefined);
  }

  /** How many more have to be up where so many are needed; 0 or less while they are. */
  lacking(need: number): number {
    return need - this.parts.length + this.downParts.count;
  }

  /** Parts that are down, in their order; of neighbours with one culprit only the first, as there is no more to be found below the others. */
  get telling(): readonly number[] {
    const { culprit, downParts } = this;
    const parts: number[] = [];
    let before = TANGLED;
    for (let at = downParts.next(0); at !== NONE; at = downParts.next(at + 1)) {
      if (culprit[at] !== before || before === TANGLED) parts.push(this.parts[at]);
      before = culprit[at];
    }
    return parts;
  }

  get tangled(): readonly Kin[] {
    this.listed ??= [...this.kins.values()];
    return this.listed;
  }

  /** The part at a position is UP, or kept down by an incident, which began with the part `origin`, while it waits in a phase. */
  set(position: number, culprit: number, origin: number, phase: Phase): void {
    const before = this.culprit[position];
    if (before === UP && culprit === UP) return;
    if (before >= 0) this.inPhase[this.phase[position]]--;
    if (culprit >= 0) this.inPhase[phase]++;
    this.phase[position] = phase;
    this.culprit[position] = culprit;
    if ((before === UP) !== (culprit === UP)) this.downParts.set(position, culprit !== UP);
    if (before === TANGLED && culprit !== TANGLED) this.leaveKin(position);
    if (this.share[position].part !== origin) this.move(position, origin);
  }

  /** The part at a position is tangled, as all others with the same key are. */
  setTangled(position: number, key: number): void {
    this.set(position, TANGLED, NONE, NOTHING);
    if (this.kin[position]?.key === key) return;
    this.leaveKin(position);
    const kin = this.kins.get(key) ?? { key, count: 0, position };
    this.kin[position] = kin;
    if (kin.count++ > 0) return;
    this.kins.set(key, kin);
    this.listed = undefined;
  }

  private leaveKin(position: number): void {
    const kin = this.kin[position];
    if (kin === undefined) return;
    this.kin[position] = undefined;
    if (--kin.count === 0) {
      this.kins.delete(kin.key);
      this.listed = undefined;
    } else if (kin.position === position) {
      const later = this.kin.indexOf(kin, position);
      kin.position = later === NONE ? this.kin.lastIndexOf(kin, position) : later;
    }
  }

  private move(position: number, origin: number): void {
    const from = this.share[position];
    if (from !== NO_SHARE && --from.count === 0) this.keptBy.delete(from.part);
    this.share[position] = origin === NONE ? NO_SHARE : this.shareOf(origin);
    if (origin !== NONE) this.share[position].count++;
  }

  private shareOf(part: number): Share {
    if (this.lastShare.part === part && this.lastShare.count > 0) return this.lastShare;
    this.lastShare = this.keptBy.get(part) ?? { part, count: 0 };
    if (this.lastShare.count === 0) this.keptBy.set(part, this.lastShare);
    return this.lastShare;
  }
}
