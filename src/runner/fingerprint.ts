/** Recognizes equal models, so that the designs of a study can share work. */
import { entryIn } from "../kernel/entry-in.ts";
import type { Model } from "../model/model.ts";
import { ENGINE_VERSION, STORED_FORMAT } from "../storage/provenance.ts";
import { sha256 } from "../storage/sha256.ts";

/** The maximum length of a plain-text fingerprint. Longer text is replaced by its hash. */
const TEXT_MAX = 200;

/** Reduces plain data to a short string, its fingerprint. Equal data yields equal fingerprints. */
export class Fingerprinter {
  /**
   * Caches the fingerprint of each object, so that a long list shared by thousands of instances is read only
   * once.
   */
  readonly #known = new Map<object, string>();

  of(value: unknown): string {
    if (typeof value === "string") return JSON.stringify(value);
    if (typeof value !== "object" || value === null) return String(value);
    return entryIn(this.#known, value, () => {
      const text = `(${this.#contentsOf(value)})`;
      return text.length > TEXT_MAX ? sha256([text]) : text;
    });
  }

  #contentsOf(value: object): string {
    if (Symbol.iterator in value)
      return Array.from(value as Iterable<unknown>, (item) => this.of(item)).join();
    return Object.entries(value)
      .map(([key, item]) => `${key}:${this.of(item)}`)
      .join();
  }
}

/**
 * Returns a key that is equal if this engine simulates the same for two models with the same `inputs`, such
 * as the seed. Names and amounts of money do not count.
 */
export function simulationKeyOf(model: Model, inputs?: unknown): string {
  const { name: _name, title: _title, cost, unknowns, ...simulated } = model;
  const priced = (cost?.downtime ?? []).map(({ service }) => service);
  const contents = [simulated, priced, unknowns?.inputs, inputs];
  return sha256([new Fingerprinter().of([ENGINE_VERSION, STORED_FORMAT, contents])]).slice(0, 32);
}
