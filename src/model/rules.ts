/** Placement rules: which instances may be where. */

export interface Rule {
  readonly name: string;
  readonly kind: "separate" | "pin" | "spread";
  readonly must: boolean;
  /** Instances under the rule. */
  readonly instances: readonly number[];
  /** For each host (by index) the place it is at: itself, or a domain of the level spread over; -1: nowhere. */
  readonly placeOfHost: Int32Array;
  /** How many places there are. */
  readonly places: number;
  /** pin: 1 for each host allowed; empty otherwise. */
  readonly allowed: Uint8Array;
  /** spread: so many more instances than at the place with the fewest may be at a place. */
  readonly maxSkew?: number;
}
