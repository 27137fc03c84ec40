/** Gives access to a scenario as the user stated it, so that defaults can depend on its layout. */
import type { KeyPath } from "../../paths.ts";
import type { Scenario } from "../../schema/scenario.ts";
import { type Compilation, CompilationStopped } from "../compilation.ts";
import { declaredItemCount } from "../counts.ts";
import { ModelTooLargeError } from "../limits.ts";
import { addRulesAndDatastores, addSite, beginCompilation } from "../site.ts";

/** The kinds of locations that can be lost as a whole, from the largest to the smallest. */
export const LOCATION_KINDS = ["site", "zone", "room"];

export class StatedSite {
  readonly scenario: Scenario;
  /** Tells whether the user has written the key at a path. */
  readonly isStated: (path: KeyPath) => boolean;
  #compiled: { readonly site: Compilation | undefined } | undefined;

  constructor(scenario: Scenario, isStated: (path: KeyPath) => boolean) {
    this.scenario = scenario;
    this.isStated = isStated;
  }

  get hasSeveralLocations(): boolean {
    const { scenario } = this;
    const all = Object.values(scenario.domains ?? {}).filter(({ kind }) => LOCATION_KINDS.includes(kind));
    return all.length > 1 || all.some((spec) => declaredItemCount(scenario, spec) > 1);
  }

  /** Returns whether the instances of `cluster` are pods, which have no volume by default. */
  hasStatelessPods(cluster: string): boolean {
    const { recovery, storage } = this.scenario.clusters[cluster];
    return (
      recovery.name === "reschedule" &&
      storage.name === "shared" &&
      !this.isStated(["clusters", cluster, "storage"])
    );
  }

  /** Compiles the site on first use. An invalid one is undefined, and the compiler reports it later. */
  compiled(): Compilation | undefined {
    this.#compiled ??= { site: compiledSiteOf(this.scenario) };
    return this.#compiled.site;
  }
}

function compiledSiteOf(scenario: Scenario): Compilation | undefined {
  try {
    const compilation = beginCompilation(scenario);
    addSite(compilation);
    addRulesAndDatastores(compilation);
    compilation.stopIfInvalid();
    return compilation;
  } catch (error) {
    if (error instanceof CompilationStopped || error instanceof ModelTooLargeError) return undefined;
    throw error;
  }
}
