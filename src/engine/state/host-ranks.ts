/**
 * The random order of hosts that breaks ties in a replication, so that no estimate depends on the order in
 * which a scenario lists its hosts. A host's key is a hash of the seed, the replication and the host's name.
 * Variants that share hosts therefore rank them alike, and adding a host does not reorder the others.
 */

import type { StateArrays } from "../../kernel/arrays.ts";
import { mix } from "../../kernel/mix.ts";
import { randomStreamKey } from "../../kernel/streams.ts";
import type { Model } from "../../model/model.ts";

/**
 * The upper limit of `HostTieBreakOrder.tieBreak`, 2^-30. It is far above the rounding error of a score near
 * 1, and far below any real difference: as a share of a host with 1 TiB of memory, it is 1 KiB.
 */
const MAX_TIE_BREAK = 1 / 0x40000000;

/**
 * The random key that determines the tie-breaking order of the hosts. Undefined means the order in which the
 * scenario lists them.
 */
export type HostOrderKey = Int32Array | undefined;

/**
 * Returns the key that determines the random order of hosts in a replication. Each further `attempt` gives an
 * independent order.
 */
export function hostOrderKey(seed: string, replication: number, attempt = 0): HostOrderKey {
  return randomStreamKey(`host ranks|${seed}|${replication}|${attempt}`);
}

export class HostTieBreakOrder {
  private readonly nameHashes: Int32Array;
  /**
   * Three 32-bit integers. The first two hold the `HostOrderKey`. The third is 1 if the order is random, and
   * 0 if the scenario's order applies.
   */
  private readonly words: Int32Array;

  constructor(model: Model, arrays: StateArrays) {
    this.nameHashes = Int32Array.from(model.hosts, ({ name }) => hashOf(name));
    this.words = arrays.int32(3);
  }

  /** Whether ties between hosts are broken in random order instead of the scenario's order. */
  get isRandom(): boolean {
    return this.words[2] === 1;
  }

  /**
   * Switches to the host order that the key `draw` determines. Call `ClusterState.rankHosts` instead, which
   * also updates the capacity indexes.
   */
  use(draw: HostOrderKey): void {
    this.words[0] = draw?.[0] ?? 0;
    this.words[1] = draw?.[1] ?? 0;
    this.words[2] = draw === undefined ? 0 : 1;
  }

  /** Returns the sort key of `host`, an integer from 0 to 2^30 - 1. Hosts with lower keys come first. */
  key(host: number): number {
    return this.isRandom ? this.hash(host) >>> 2 : host;
  }

  /** Compares two hosts by rank, for `Array.sort`. The result is 0 only if they are the same host. */
  readonly compare = (a: number, b: number): number => this.key(a) - this.key(b) || a - b;

  /** Returns whether host `a` wins a tie against host `b`. */
  precedes(a: number, b: number): boolean {
    return this.compare(a, b) < 0;
  }

  /**
   * Returns a tiny random amount to add to the score of `host`, so that hosts with equal scores are chosen in
   * random order. Each integer `round`, such as the number of items already on the host, gives an independent
   * order. Otherwise, every round of placements would visit the hosts in the same sequence. The amount is 0
   * if the host order is not random.
   */
  tieBreak(host: number, round: number): number {
    if (!this.isRandom) return 0;
    return (mix(this.hash(host) + Math.imul(round + 1, 0x9e3779b9)) >>> 2) * MAX_TIE_BREAK * MAX_TIE_BREAK;
  }

  /**
   * Returns a pseudorandom number in [0, 1) that is fixed for each pair of `host` and `round`. Returns 0 if
   * the host order is not random.
   */
  uniform(host: number, round: number): number {
    return this.tieBreak(host, round) / MAX_TIE_BREAK;
  }

  private hash(host: number): number {
    return mix(mix(this.nameHashes[host] ^ this.words[0]) + this.words[1]);
  }
}

function hashOf(name: string): number {
  let hash = name.length;
  for (let i = 0; i < name.length; i++) hash = mix(hash + name.charCodeAt(i));
  return hash;
}
