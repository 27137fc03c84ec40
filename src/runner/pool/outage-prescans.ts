/**
 * Shares one outage prescan among designs with the same structure. A prescan forces each class of failure to
 * find the outages that it can cause.
 */
import { type PrescannedOutage, scaleOutagesToModelRates } from "../../engine/rare-events/outage-prescan.ts";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { withUniformFailureRates } from "../../model/structure/structure.ts";
import { Fingerprinter } from "../fingerprint.ts";

/** The maximum number of cached prescans. A sweep can have thousands of different model structures. */
const PRESCANS_MAX = 256;

interface SharedPrescan {
  readonly outages: Promise<readonly PrescannedOutage[]>;
  /** The means of the durations in the prescanned design, in the order of `Fingerprinter.means`. */
  readonly means: readonly number[];
}

export class OutagePrescanCache {
  readonly #prescans = new Map<string, SharedPrescan>();
  readonly #durationRatio: number | undefined;

  /**
   * If `durationRatio` is given, designs also share a prescan when their mean durations differ by less than
   * that factor. The result then depends on the order of the designs, so only a sweep may set
   * `durationRatio`.
   */
  constructor(durationRatio?: number) {
    this.#durationRatio = durationRatio;
  }

  /**
   * Returns the outages that `model` can have. Calls `prescan` only if no prescan of the same structure is
   * cached.
   */
  async of(model: Model, prescan: () => Promise<readonly PrescannedOutage[]>): Promise<PrescannedOutage[]> {
    if (!hasRandomFaults(model)) return [];
    const fingerprint = new Fingerprinter(this.#durationRatio);
    const key = fingerprint.of(withUniformFailureRates(model));
    const shared = this.#prescans.get(key) ?? { outages: prescan(), means: fingerprint.means };
    this.#prescans.set(key, shared);
    if (this.#prescans.size > PRESCANS_MAX) this.#prescans.delete(this.#prescans.keys().next().value!);
    // Any outage could depend on any duration. So find the mean duration that grew by the largest factor
    // relative to the prescanned design, and lengthen all outages by that factor.
    const stretch = fingerprint.means.reduce((most, own, i) => Math.max(most, own / shared.means[i]), 1);
    const outages = scaleOutagesToModelRates(model, await shared.outages);
    return outages.map((outage) => ({ ...outage, seconds: stretch * outage.seconds }));
  }
}
