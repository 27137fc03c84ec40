/**
 * Opens a scenario of 0.1.0 to run it. The file is checked against the old grammar. Its parts are translated into the current
 * language, and the settings that the grammar marks as applied are set while that translation is compiled (apply/apply.ts).
 */

import { ScenarioError, type Source, scenarioError } from "../../scenario/load/problems.ts";
import { mapValues, type Path, type RawMap, valueAt } from "../../scenario/paths.ts";
import type { Finding } from "../../scenario/schema/given.ts";
import { suggestion } from "../../text/nearest.ts";
import { PLATFORMS, storesOf } from "./defaults.ts";
import { Checked } from "./grammar/rules.ts";
import { scenario as grammar, type OldScenario } from "./grammar/scenario.ts";
import { type Expansion, expandHosted } from "./hosted.ts";
import { entriesOf, hostGroupsOf, mapOf, type Old } from "./old.ts";
import { kindOf } from "./places.ts";
import { asOld, oldPathOf } from "./positions.ts";
import { refusalsOf, supersededIn } from "./refusals.ts";
import { type Recording, readTrace, type TextAt, withObservations } from "./tables.ts";
import { translate } from "./translate.ts";

/** What is known of a scenario of 0.1.0 besides its translation. Paths are those of the expanded scenario unless stated. */
export interface Legacy {
  /** As written, with the changes of its variant and from outside, and with the values of the files of observed times. */
  readonly written: Old;
  readonly expansion: Expansion;
  readonly settings: OldScenario;
  readonly applied: readonly Path[];
  /** Settings whose mechanism is gone. There are none unless the scenario is read for conversion. */
  readonly refused: readonly Finding[];
  /** Their paths are for `Opened.source`. */
  readonly warnings: readonly Finding[];
  readonly recordings: ReadonlyMap<string, Recording>;
  /** The part of the scenario that the current loader reads. */
  readonly translation: RawMap;
}

export interface Opened {
  readonly legacy: Legacy;
  /** Points into the old file for paths of the translation. */
  readonly source: Source;
}

export interface OpenOptions {
  readonly textOf: (name: string, source: Source, path: Path) => string;
  /** Settings whose mechanism is gone, and traces whose file cannot be read, are no errors. */
  readonly forConversion: boolean;
}

/** `source` points into the file for paths of `data`. Throws a ScenarioError with everything that is wrong or refused. */
export function openLegacy(data: Old, source: Source, { textOf, forConversion }: OpenOptions): Opened {
  const stopAt = (errors: readonly Finding[], at = source) => {
    if (errors.length > 0) throw scenarioError(at, errors);
  };
  const inFile = (toWritten: (path: Path) => Path): Source => ({
    ...source,
    writtenAt: (path) => source.writtenAt?.(toWritten(path)) ?? toWritten(path),
  });
  const textAt: TextAt = (name, path) => textOf(name, source, path);
  const errors: Finding[] = [];
  const written = withObservations(data, textAt, errors);
  stopAt(errors);
  let checked = new Checked();
  let settings = grammar(written, [], checked);
  stopAt(checked.errors);
  const expansion = expandHosted(written);
  stopAt([...expansion.errors, ...wrongMethods(settings)]);
  if (expansion.tenants.size > 0) {
    checked = new Checked();
    settings = grammar(expansion.expanded, [], checked);
  }
  const refused = [...checked.removed, ...refusalsOf(settings)];
  stopAt([...checked.errors, ...(forConversion ? [] : refused)], inFile(expansion.writtenAt));
  const recordings = new Map<string, Recording>();
  for (const [name, trace] of Object.entries(settings.traces ?? {})) {
    try {
      recordings.set(name, readTrace(trace, ["traces", name], textAt, errors));
    } catch (error) {
      if (!(forConversion && error instanceof ScenarioError)) throw error;
    }
  }
  stopAt(errors);
  const { applied } = checked;
  const translation = partsOf(expansion, applied);
  const warnings = supersededIn(settings).map((warning) => ({ ...warning, path: asOld(warning.path) }));
  return {
    legacy: { written, expansion, settings, applied, refused, warnings, recordings, translation },
    source: inFile((path) => expansion.writtenAt(oldPathOf(path, expansion.expanded, translation))),
  };
}

function wrongMethods({ clusters }: OldScenario): Finding[] {
  return Object.entries(clusters).flatMap(([name, { platform, recovery: { method } = {} }]) => {
    const { methods } = PLATFORMS[platform];
    if (method === undefined || methods.includes(method)) return [];
    const message = `${platform} has no recovery method "${method}"; ${suggestion(method, methods)}`;
    return [{ path: ["clusters", name, "recovery", "method"], message }];
  });
}

/**
 * The translation of everything but the applied settings. Where the current language requires something in their place, it has
 * a placeholder that passes every check and that apply/ replaces.
 */
function partsOf({ expanded: old, tenants }: Expansion, applied: readonly Path[]): RawMap {
  const rest = structuredClone(old);
  for (const path of applied)
    delete (valueAt(rest, path.slice(0, -1)) as RawMap | undefined)?.[path[path.length - 1]];
  const clusters = entriesOf(old.clusters);
  // The kind of store decides some policies of its cluster.
  for (const [name, { platform, storage }] of clusters)
    (valueAt(rest, ["clusters", name]) as RawMap).storage = mapValues(
      storesOf(platform, mapOf(storage) as Readonly<Record<string, Old>>),
      ({ domain }) => (domain === undefined ? { replicas: 1, witnesses: 0 } : { domain }),
    );
  const scenario = translate(rest, { isForRun: true });
  for (const [name, domain] of entriesOf(old.domains))
    (valueAt(scenario, ["domains", name]) as RawMap).kind = kindOf(domain);
  const [anyHosts] = clusters.flatMap(([name, { hosts }]) =>
    hostGroupsOf(mapOf(hosts)).map(([group]) => `${name}/${group}`),
  );
  // Tenants are one service with a count, which is compiled to the same names in the same order.
  const services: RawMap = {};
  for (const [name, service] of entriesOf(scenario.services)) {
    const all = tenants.get(name);
    if (all === undefined || valueAt(old, ["services", all]) !== undefined)
      services[name] = { ...service, needs: anyHosts };
    else services[all] = { ...service, count: Number(mapOf(services[all]).count ?? 0) + 1, needs: anyHosts };
  }
  if (scenario.services !== undefined) scenario.services = services;
  return scenario;
}
