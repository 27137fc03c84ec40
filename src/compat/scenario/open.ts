/**
 * Loads a scenario in the 0.1.0 format for running. It checks the file against the old grammar and translates
 * it to the current format. Settings that have no current equivalent are set directly on the model during
 * compilation (apply/apply.ts).
 */

import { errorFromDiagnostics, ScenarioError, type ScenarioSource } from "../../scenario/load/problems.ts";
import { type KeyPath, mapValues, type RawMap, valueAt } from "../../scenario/paths.ts";
import type { Diagnostic } from "../../scenario/schema/config-node.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { legacyDatastoresOf, OLD_PLATFORM_DEFAULTS } from "./defaults.ts";
import { GrammarFindingsCollector } from "./grammar/rules.ts";
import { legacyScenarioGrammar as grammar, type OldScenario } from "./grammar/scenario.ts";
import { expandHostedControlPlanes, type HostedControlPlaneExpansion } from "./hosted.ts";
import { asMapOrEmpty, entriesOfNestedMaps, hostGroupsOf, type OldYamlMap } from "./old.ts";
import { currentDomainKindOf } from "./places.ts";
import { markAsOldPath, oldPathOf } from "./positions.ts";
import { ignoredDemandStepWarnings, unsupportedCombinationErrors } from "./refusals.ts";
import {
  type OutageLogContents,
  type ReferencedFileReader,
  readOldOutageLog,
  withEmpiricalValuesFromCsv,
} from "./tables.ts";
import { translateOldScenario } from "./translate.ts";

/**
 * A loaded scenario in the 0.1.0 format. Its key paths, such as `services.NAME`, refer to the scenario after
 * `hostedControlPlanes` has been expanded into instance groups, placement rules, quorums and services.
 */
export interface LegacyScenario {
  /**
   * The scenario as written, with the selected variant and the overrides applied. The values of empirical
   * distributions have been read from their files.
   */
  readonly written: OldYamlMap;
  readonly expansion: HostedControlPlaneExpansion;
  readonly settings: OldScenario;
  readonly applied: readonly KeyPath[];
  /**
   * The errors for 0.1.0 settings that are no longer simulated. The list is empty unless the file was loaded
   * for `quorate convert`, which tolerates such settings.
   */
  readonly refused: readonly Diagnostic[];
  /**
   * The warnings about a scenario file in the 0.1.0 format. Each has a key path, which
   * `OpenedLegacyScenario.source` converts to a position in the file.
   */
  readonly warnings: readonly Diagnostic[];
  readonly recordings: ReadonlyMap<string, OutageLogContents>;
  /**
   * The 0.1.0 scenario translated into the current format, ready for the loader. It omits whatever the
   * current format cannot express.
   */
  readonly translation: RawMap;
}

/** A loaded 0.1.0 scenario, and the `ScenarioSource` that finds the position of each setting in its file. */
export interface OpenedLegacyScenario {
  readonly legacy: LegacyScenario;
  /** Maps paths in the current-format translation to positions in the 0.1.0 file. */
  readonly source: ScenarioSource;
}

export interface OpenLegacyScenarioOptions {
  readonly textOf: (name: string, source: ScenarioSource, path: KeyPath) => string;
  /** Whether to tolerate settings that are no longer simulated, and trace files that cannot be read. */
  readonly forConversion: boolean;
}

/**
 * Checks the 0.1.0 scenario `data` and translates it to the current format. `source` maps its paths to file
 * positions. Throws a ScenarioError if the scenario is invalid or unsupported.
 */
export function openLegacyScenario(
  data: OldYamlMap,
  source: ScenarioSource,
  { textOf, forConversion }: OpenLegacyScenarioOptions,
): OpenedLegacyScenario {
  const stopAt = (errors: readonly Diagnostic[], at = source) => {
    if (errors.length > 0) throw errorFromDiagnostics(at, errors);
  };
  const inFile = (toWritten: (path: KeyPath) => KeyPath): ScenarioSource => ({
    ...source,
    writtenAt: (path) => source.writtenAt?.(toWritten(path)) ?? toWritten(path),
  });
  const textAt: ReferencedFileReader = (name, path) => textOf(name, source, path);
  const errors: Diagnostic[] = [];
  const written = withEmpiricalValuesFromCsv(data, textAt, errors);
  stopAt(errors);
  let checked = new GrammarFindingsCollector();
  let settings = grammar(written, [], checked);
  stopAt(checked.errors);
  const expansion = expandHostedControlPlanes(written);
  stopAt([...expansion.errors, ...invalidMethods(settings)]);
  if (expansion.tenants.size > 0) {
    checked = new GrammarFindingsCollector();
    settings = grammar(expansion.expanded, [], checked);
  }
  const refused = [...checked.removed, ...unsupportedCombinationErrors(settings)];
  stopAt([...checked.errors, ...(forConversion ? [] : refused)], inFile(expansion.writtenAt));
  const recordings = new Map<string, OutageLogContents>();
  for (const [name, trace] of Object.entries(settings.traces ?? {})) {
    try {
      recordings.set(name, readOldOutageLog(trace, ["traces", name], textAt, errors));
    } catch (error) {
      if (!(forConversion && error instanceof ScenarioError)) throw error;
    }
  }
  stopAt(errors);
  const { applied } = checked;
  const translation = translateForRun(expansion, applied);
  const warnings = ignoredDemandStepWarnings(settings).map((warning) => ({
    ...warning,
    path: markAsOldPath(warning.path),
  }));
  return {
    legacy: { written, expansion, settings, applied, refused, warnings, recordings, translation },
    source: inFile((path) => expansion.writtenAt(oldPathOf(path, expansion.expanded, translation))),
  };
}

function invalidMethods({ clusters }: OldScenario): Diagnostic[] {
  return Object.entries(clusters).flatMap(([name, { platform, recovery: { method } = {} }]) => {
    const { methods } = OLD_PLATFORM_DEFAULTS[platform];
    if (method === undefined || methods.includes(method)) return [];
    const message = `${platform} has no recovery method "${method}"; ${spellingSuggestionText(method, methods)}`;
    return [{ path: ["clusters", name, "recovery", "method"], message }];
  });
}

/**
 * Translates a 0.1.0 scenario to the current format, except for the settings that the code in apply/ sets
 * directly on the model. Where the current format requires a value for such a setting, a valid placeholder is
 * inserted.
 */
function translateForRun(
  { expanded: old, tenants }: HostedControlPlaneExpansion,
  applied: readonly KeyPath[],
): RawMap {
  const rest = structuredClone(old);
  for (const path of applied)
    delete (valueAt(rest, path.slice(0, -1)) as RawMap | undefined)?.[path[path.length - 1]];
  const clusters = entriesOfNestedMaps(old.clusters);
  // Give each datastore a placeholder in the translated scenario, because some cluster policies depend on
  // whether a datastore is replicated or external.
  for (const [name, { platform, storage }] of clusters)
    (valueAt(rest, ["clusters", name]) as RawMap).storage = mapValues(
      legacyDatastoresOf(platform, asMapOrEmpty(storage) as Readonly<Record<string, OldYamlMap>>),
      ({ domain }) => (domain === undefined ? { replicas: 1, witnesses: 0 } : { domain }),
    );
  const scenario = translateOldScenario(rest, { isForRun: true });
  for (const [name, domain] of entriesOfNestedMaps(old.domains))
    (valueAt(scenario, ["domains", name]) as RawMap).kind = currentDomainKindOf(domain);
  const [anyHosts] = clusters.flatMap(([name, { hosts }]) =>
    hostGroupsOf(asMapOrEmpty(hosts)).map(([group]) => `${name}/${group}`),
  );
  // A hosted control plane was expanded into one service per tenant. Merge these into a single service with a
  // `count`, which compiles to the same service names in the same order.
  const services: RawMap = {};
  for (const [name, service] of entriesOfNestedMaps(scenario.services)) {
    const plane = tenants.get(name);
    if (plane === undefined || valueAt(old, ["services", plane]) !== undefined)
      services[name] = { ...service, needs: anyHosts };
    else
      services[plane] = {
        ...service,
        count: Number(asMapOrEmpty(services[plane]).count ?? 0) + 1,
        needs: anyHosts,
      };
  }
  if (scenario.services !== undefined) scenario.services = services;
  return scenario;
}
