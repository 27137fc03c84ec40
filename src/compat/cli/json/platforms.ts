/**
 * `methods`, `settings` and `general` of `quorate platforms --json`, which describe the language of 0.1.0.
 *
 * platform-settings.json describes the settings of 0.1.0. It has `defaults` only for settings to which no
 * single current fact corresponds, such as a clock speed or the threshold of a balancer that is off by default.
 */
import type { Platform } from "../../../catalog/platforms/index.ts";
import { defaultsOn } from "./platform-defaults.ts";
import catalog from "./platform-settings.json" with { type: "json" };

interface Entry {
  readonly path: string;
  /** Absent if all platforms have the entry. */
  readonly platforms?: readonly string[];
  readonly defaults?: readonly object[];
  /** A list of 0.1.0 that is empty now. It follows the current default, with a condition that names that release. */
  readonly withdrawn?: readonly object[];
}

interface Named {
  readonly name: string;
}

const METHODS: Readonly<Record<string, readonly string[] | undefined>> = catalog.methods;

/** The values of `recovery.method`. A platform that 0.1.0 did not have has none. */
export function withMethods({ name, ...others }: Named): object {
  return { name, ...others, methods: METHODS[name] ?? [] };
}

export function withSettings(platform: Platform): object {
  const methods = METHODS[platform.name];
  if (methods === undefined) return { ...withMethods(platform), settings: [], general: [] };
  const defaultsOf = defaultsOn(platform, methods);
  const select = (entries: readonly Entry[]) =>
    entries.flatMap(({ platforms, withdrawn = [], ...entry }) =>
      platforms?.includes(platform.name) === false
        ? []
        : { ...entry, defaults: entry.defaults ?? [...defaultsOf(entry.path), ...withdrawn] },
    );
  return { ...withMethods(platform), settings: select(catalog.settings), general: select(catalog.general) };
}
