/** Records in the timeline when instances and services are short of CPU or memory. */
import { NONE } from "../../kernel/none.ts";
import { OVERLOAD_RESOURCES } from "../../model/overload.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { IsUp } from "../mechanisms/is-up.ts";
import { incidentOfShortage, resourceOfShortage } from "../mechanisms/overload/shortage.ts";
import type { TimelineRecorder } from "./timeline.ts";

/** Returns a listener that records in `timeline` when instances and services are short of CPU or memory. */
export function overloadTimelineHandlers(
  { state, parts }: MechanismContext,
  timeline: TimelineRecorder,
  isUp: IsUp,
): EventHandlers {
  const resourceOf = (shortage: number): (typeof OVERLOAD_RESOURCES)[number] =>
    OVERLOAD_RESOURCES[resourceOfShortage(shortage)];
  return {
    instanceStarved: (instance, shortage) =>
      timeline.note(
        `instance starved of ${resourceOf(shortage)}`,
        parts.firstInstance + instance,
        state.hostOf[instance],
      ),

    degradationChanged(part, shortage, before) {
      const isInstance = part >= parts.firstInstance && part < parts.firstDomain;
      if ((!isInstance && part < parts.firstService) || (shortage !== NONE && before !== NONE)) return;
      const kind = isInstance ? "instance" : "service";
      const host = isInstance ? state.hostOf[part - parts.firstInstance] : NONE;
      if (shortage !== NONE)
        timeline.note(`${kind} short of ${resourceOf(shortage)}`, part, host, incidentOfShortage(shortage));
      else if (isUp(part))
        timeline.note(`${kind} no longer degraded`, part, host, incidentOfShortage(before));
    },
  };
}
