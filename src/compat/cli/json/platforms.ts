/**
 * Adds the fields `methods`, `settings` and `general` to `quorate platforms --json`. They describe the
 * settings of the 0.1.0 scenario format, which are listed in platform-settings.json. A setting's default
 * value normally comes from the current platform catalog. If the catalog has no equivalent, as for clock
 * speed, the default is stored in platform-settings.json.
 */
import type { Platform } from "../../../catalog/platforms/index.ts";
import { defaultsOn } from "./platform-defaults.ts";
import catalog from "./platform-settings.json" with { type: "json" };

interface SettingEntry {
  readonly path: string;
  /** The platforms that support this configuration key. Absent if all of them do. */
  readonly platforms?: readonly string[];
  readonly defaults?: readonly object[];
  /**
   * The items that this option's default list had in release 0.1.0, if the list is now empty by default. They
   * are printed after the current default and labeled with that release.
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
export function withMethods({ name, ...others }: Named): object {
  return { name, ...others, methods: METHODS[name] ?? [] };
}

export function withSettings(platform: Platform): object {
  const methods = METHODS[platform.name];
  if (methods === undefined) return { ...withMethods(platform), settings: [], general: [] };
  const defaultsOf = defaultsOn(platform, methods);
  const select = (entries: readonly SettingEntry[]) =>
    entries.flatMap(({ platforms, withdrawn = [], ...entry }) =>
      platforms?.includes(platform.name) === false
        ? []
        : { ...entry, defaults: entry.defaults ?? [...defaultsOf(entry.path), ...withdrawn] },
    );
  return { ...withMethods(platform), settings: select(catalog.settings), general: select(catalog.general) };
}
