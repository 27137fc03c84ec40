/** Moves a scenario of the playground to another platform, with the key `translate`. */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import type { Model } from "../../model/model.ts";
import { compile } from "../../scenario/compile/compile.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { readScenario, writtenEntriesOf } from "../../scenario/load/load.ts";
import { errorFromDiagnostics, ScenarioError } from "../../scenario/load/problems.ts";
import { parseKeyPath } from "../../scenario/paths.ts";
import { TRANSLATE_KEY } from "../../scenario/translation/translate.ts";

/** Returns the platform of the first cluster with VMs on physical hosts, and those to compare it with. */
export function platformChoicesOf({ clusters, hosts }: Model): { platform?: string; platforms: string[] } {
  const platform = clusters.find(
    (cluster) =>
      cluster.kubernetes === undefined &&
      cluster.instances.length > 0 &&
      cluster.hosts.some((host) => hosts[host].nestedIn === undefined),
  )?.platform;
  return {
    platform,
    platforms: Object.keys(PRODUCTION_SETUPS).filter((name) => platform && name !== platform),
  };
}

/**
 * Translates the scenario with its variant, which may not suit `platform` as it is. An error points into the
 * scenario's own text.
 */
export function translatedTo(platform: string, resolved: ResolvedScenario): [ResolvedScenario, Model] {
  try {
    const translated = readScenario({
      ...resolved.asWritten,
      text: JSON.stringify(writtenEntriesOf(resolved)),
      variant: undefined,
      overrides: { [TRANSLATE_KEY]: platform },
    });
    return [translated, compile(translated)];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const diagnostics = error.problems.map(({ path, message }) => ({
      path: path === "" ? [] : parseKeyPath(path),
      message: `on ${platform}, ${message}`,
    }));
    throw errorFromDiagnostics(resolved.source, diagnostics);
  }
}
