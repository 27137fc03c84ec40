/**
 * Words the unsuitable choices of Proxmox VE's HA. They are unknowns, because no export shows whether HA uses
 * its default scheduler.
 */
import { NONE } from "../../kernel/none.ts";
import type { ProbeState } from "./probe-state.ts";
import { wordedRefusal } from "./reasons.ts";
import type { SiteGap } from "./site.ts";

export function haChoiceGaps(probe: ProbeState): SiteGap[] {
  const { site, recorder } = probe;
  return [...recorder.refusedChoices].map(([vm, { host, reason }]): SiteGap => {
    const name = site.instances[vm]?.name;
    if (reason === undefined) {
      const text = `HA may find no node for ${name} that has the highest priority and satisfies its rules.`;
      return { text, check: "rules", instances: [vm], isHaChoice: true };
    }
    const { singular, check } = wordedRefusal(probe, vm, host, { reason, rule: NONE });
    const problem = check === "capacity" ? "may lack the memory for it" : singular;
    return {
      text: `HA may move ${name} to ${site.hosts[host].name}, which ${problem}. By default, HA chooses only by priority and by the number of guests.`,
      check,
      instances: [vm],
      // A guest that does not fit can harm the others on its new node.
      hosts: [host],
      isHaChoice: true,
    };
  });
}
