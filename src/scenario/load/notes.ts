/**
 * Produces the notes that `quorate validate` prints about important defaults that the scenario does not
 * mention.
 */
import type { ResolvedScenario } from "./load.ts";

/**
 * Returns one-sentence notes about defaults that the user may have overlooked in a scenario and its variants,
 * such as default instance sizes.
 */
export function notesOnDefaults(base: ResolvedScenario, variants: readonly ResolvedScenario[]): string[] {
  return [
    ...(base.translation ?? []).map(({ text }) => text),
    ...defaultSizeNotes(base),
    ...variants.flatMap((variant) => lostRecovery(base, variant)),
  ];
}

/**
 * Returns a note that lists the instance groups with a default size, because sizes decide whether a cluster
 * has free capacity.
 */
function defaultSizeNotes({ values, copies, overridable }: ResolvedScenario): string[] {
  const defaulted = new Map<string, string[]>();
  for (const { path, value, origin } of copies?.collapsedRows(values, overridable.written) ?? values) {
    const [, group, key] = /^clusters\..+\.instances\.(.+)\.(cpu|memory)$/.exec(path) ?? [];
    if (group === undefined || origin !== "assumption") continue;
    defaulted.set(group, [...(defaulted.get(group) ?? []), key === "cpu" ? `${value} vCPUs` : value]);
  }
  const list = [...defaulted].map(([group, size]) => `${group} (${[...new Set(size)].join(", ")})`);
  return list.length === 0 ? [] : [`these instance groups use the default size: ${list.join(", ")}`];
}

/**
 * Returns a note for each cluster that `variant` moves to a platform that does not restart instances by
 * default, because the cluster then silently loses automatic recovery.
 */
function lostRecovery(base: ResolvedScenario, variant: ResolvedScenario): string[] {
  return Object.entries(variant.scenario.clusters).flatMap(([name, { on, recovery }]) => {
    const before = base.scenario.clusters[name];
    if (before === undefined || before.on === on) return [];
    const path = `clusters.${name}.recovery`;
    const isExplicit = variant.values.some(
      (explained) => explained.path === path && explained.origin === "set by you",
    );
    if (!isManual(recovery.name) || isManual(before.recovery.name) || isExplicit) return [];
    const choices = Object.keys(on.recovery).filter((choice) => !isManual(choice));
    if (choices.length === 0) return [];
    return [
      `variant ${variant.name}: ${on.name} does not restart instances automatically by default, but the baseline uses ${before.recovery.name} on ${before.on.name}; for a fair comparison, also set ${path} to ${choices.join(" or ")}`,
    ];
  });
}

function isManual(recovery: string): boolean {
  return recovery === "none" || recovery === "people";
}
