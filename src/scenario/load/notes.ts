/** What decides although no line of the scenario says it, in sentences for `quorate validate`. */
import type { Resolved } from "./load.ts";

/** Of a scenario as it is written and its variants. */
export function notesOn(base: Resolved, variants: readonly Resolved[]): string[] {
  return [...sizes(base), ...variants.flatMap((variant) => lostRecovery(base, variant))];
}

/** Whether a cluster has room hangs on how large its instances are. */
function sizes({ values }: Resolved): string[] {
  const unsaid = new Map<string, string[]>();
  for (const { path, value, origin } of values) {
    const [, group, key] = /^clusters\..+\.instances\.(.+)\.(cpu|memory)$/.exec(path) ?? [];
    if (group === undefined || origin !== "assumption") continue;
    unsaid.set(group, [...(unsaid.get(group) ?? []), key === "cpu" ? `${value} vCPUs` : value]);
  }
  const list = [...unsaid].map(([group, size]) => `${group} (${size.join(", ")})`);
  return list.length === 0 ? [] : [`these instance groups use the default size: ${list.join(", ")}`];
}

/** Another platform may not restart what a lost host ran, and nobody decided that. */
function lostRecovery(base: Resolved, variant: Resolved): string[] {
  return Object.entries(variant.scenario.clusters).flatMap(([name, { on, recovery }]) => {
    const before = base.scenario.clusters[name];
    if (before === undefined || before.on === on) return [];
    const path = `clusters.${name}.recovery`;
    const isSaid = variant.values.some((one) => one.path === path && one.origin === "set by you");
    if (!isByHand(recovery.name) || isByHand(before.recovery.name) || isSaid) return [];
    const choices = Object.keys(on.recovery).filter((choice) => !isByHand(choice));
    if (choices.length === 0) return [];
    return [
      `variant ${variant.name}: ${on.name} does not restart instances automatically by default, but the baseline uses ${before.recovery.name} on ${before.on.name}; for a fair comparison, also set ${path} to ${choices.join(" or ")}`,
    ];
  });
}

function isByHand(recovery: string): boolean {
  return recovery === "none" || recovery === "people";
}
