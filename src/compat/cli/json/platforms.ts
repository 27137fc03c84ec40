/**
 * Adds the fields `methods`, `settings` and `general` to `quorate platforms --json`. They describe the
 * settings of the 0.1.0 scenario format, which are listed in platform-settings.json. A setting's default
 * value normally comes from the current platform catalog. If the catalog has no equivalent, as for clock
 * speed, the default is stored in platform-settings.json.
 */
import type { Platform } from "../../../catalog/platforms/index.ts";
import { isMap, mapValues } from "../../../scenario/paths.ts";
import { toFlowYaml } from "../../../scenario/schema/type.ts";
import { legacyDefaultsLookup } from "./platform-defaults.ts";
import catalog from "./platform-settings.json" with { type: "json" };

interface SettingEntry {
  readonly path: string;
  /** The platforms that support this configuration key. Absent if all of them do. */
  readonly platforms?: readonly string[];
  readonly defaults?: readonly object[];
  /**
   * The default entries that this setting had in release 0.1.0. Present only if the current default is an
   * empty list. They are printed after the current default and labeled with that release.
   */
  readonly withdrawn?: readonly object[];
}

interface Named {
  readonly name: string;
}

const METHODS: Readonly<Record<string, readonly string[] | undefined>> = catalog.methods;

/**
 * Adds to a platform's JSON the values that the 0.1.0 scenario key `recovery.method` accepts. The list is
 * empty for a platform that release 0.1.0 did not have.
 */
export function withLegacyRecoveryMethods({ name, ...others }: Named): object {
  return { name, ...others, methods: METHODS[name] ?? [] };
}

/**
 * The settings, written as `parent.key`, whose default is a distribution but must be printed as a string, for
 * compatibility with release 0.2.0.
 */
const TEXT_DEFAULTS = new Set(["recovery.diskTimeout", "stuck.repair"]);

/**
 * Returns a copy of `node` in which the defaults listed in `TEXT_DEFAULTS` are written as one line of YAML,
 * so that they remain strings in the JSON.
 */
function withTextDefaults(node: unknown, key = "", parent = ""): unknown {
  if (!isMap(node)) return node;
  if (TEXT_DEFAULTS.has(`${parent}.${key}`) && isMap(node.value))
    return { ...node, value: toFlowYaml(node.value) };
  return mapValues(node, (child, childKey) => withTextDefaults(child, childKey, key));
}

/** Adds the fields `methods`, `settings` and `general` of release 0.1.0 to a platform's JSON. */
export function withLegacyPlatformFields(platform: Platform): object {
  const methods = METHODS[platform.name];
  const fields = withLegacyRecoveryMethods(withTextDefaults(platform) as Named);
  if (methods === undefined) return { ...fields, settings: [], general: [] };
  const defaultsOf = legacyDefaultsLookup(platform, methods);
  const select = (entries: readonly SettingEntry[]) =>
    entries.flatMap(({ platforms, withdrawn = [], ...entry }) =>
      platforms?.includes(platform.name) === false
        ? []
        : { ...entry, defaults: entry.defaults ?? [...defaultsOf(entry.path), ...withdrawn] },
    );
  return { ...fields, settings: select(catalog.settings), general: select(catalog.general) };
}
