/** Moves a scenario of the playground to another platform, with the key `translate`. */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import type { Model } from "../../model/model.ts";
import type { ReloadableScenario } from "../../model/uncertainty/uncertain-parameters.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { writtenEntriesOf } from "../../scenario/load/load.ts";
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

/** Translates the scenario with its variant and edits, which may not suit `platform` as they are. */
export function translatedTo(platform: string, resolved: ResolvedScenario): ReloadableScenario {
  return {
    ...resolved.asWritten,
    text: JSON.stringify(writtenEntriesOf(resolved)),
    variant: undefined,
    overrides: { [TRANSLATE_KEY]: platform },
  };
}
