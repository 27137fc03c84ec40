/** Defines a design, which is the user's scenario with some proposed changes applied. */

import type { Model } from "../../model/model.ts";
import { compile, type ResolvedScenario, ScenarioError } from "../../scenario/index.ts";
import { refuseClusterCopies } from "../../scenario/load/cluster-copies.ts";
import { readWithPatch } from "../../scenario/load/load.ts";
import { applyOverrides } from "../../scenario/load/overrides.ts";
import type { RawMap } from "../../scenario/paths.ts";
import { importedEstateData, type RealObjectsByCluster, readRealNames } from "../../scenario/real-names.ts";
import { type Patch, patchBetween } from "./patch.ts";

export class PatchedDesign {
  readonly resolved: ResolvedScenario;
  readonly model: Model;
  /** The patch that turns the baseline into this design. */
  readonly patch: Patch;
  /** An ID that is unique among the designs derived from the same baseline. */
  readonly id: number;
  readonly baseline: PatchedDesign;
  /** The real objects of the scenario's imported estate, or undefined if it has none. */
  readonly realNames: RealObjectsByCluster | undefined;
  /** The scenario keys that come from the imported estate, without those that the user's scenario adds. */
  readonly estate: RawMap;
  /**
   * A cache of the designs derived from the baseline, keyed by patch, so that equal designs share one object.
   */
  readonly #known: Map<string, PatchedDesign | undefined>;

  private constructor(
    resolved: ResolvedScenario,
    realNames: RealObjectsByCluster | undefined,
    baseline?: PatchedDesign,
  ) {
    refuseClusterCopies(resolved.overridable.written, resolved.source, "advise");
    this.baseline = baseline ?? this;
    this.#known = baseline ? baseline.#known : new Map();
    this.realNames = realNames;
    this.estate = baseline ? baseline.estate : importedEstateData(resolved);
    this.resolved = resolved;
    this.model = compile(resolved);
    this.patch = patchBetween(this.baseline.resolved.written, resolved.written);
    this.id = this.#known.size;
    this.#known.set(keyOf(this.patch), this);
  }

  static baseline(resolved: ResolvedScenario, realNames = readRealNames(resolved)): PatchedDesign {
    return new PatchedDesign(resolved, realNames);
  }

  /** Returns this design with `patch` applied, or undefined if that is not a valid scenario. */
  with(patch: Patch): PatchedDesign | undefined {
    const { written, asWritten } = this.baseline.resolved;
    const patched = applied(this.resolved.written, patch);
    if (patched === undefined) return undefined;
    const whole = patchBetween(written, patched);
    const key = keyOf(whole);
    if (this.#known.has(key)) return this.#known.get(key);
    try {
      const resolved = readWithPatch(asWritten, whole);
      const design = new PatchedDesign(resolved, this.realNames, this.baseline);
      this.#known.set(key, design);
      return design;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.#known.set(key, undefined);
      return undefined;
    }
  }

  /** Returns whether each service requires the same number of components in this design as in `other`. */
  needsAsMuchAs(other: PatchedDesign): boolean {
    const needs = ({ services }: Model): string =>
      JSON.stringify(services.map(({ terms }) => terms.map(({ need }) => need)));
    return needs(this.model) === needs(other.model);
  }
}

/**
 * Returns `written` with `patch` applied, or undefined if a path of `patch` leads through a value that is not
 * a map.
 */
function applied(written: RawMap, patch: Patch): RawMap | undefined {
  try {
    return applyOverrides(written, patch);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function keyOf(patch: Patch): string {
  return JSON.stringify(Object.entries(patch).sort(([a], [b]) => (a < b ? -1 : 1)));
}
