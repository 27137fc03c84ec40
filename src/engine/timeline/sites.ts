/** Records the events of stretched storage, failover and data loss in the timeline. */
import { NONE } from "../../kernel/none.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { TimelineRecorder } from "./timeline.ts";

/** Returns a listener that adds the events of stretched storage, failover and data loss to `timeline`. */
export function siteTimelineHandlers({ parts }: MechanismContext, timeline: TimelineRecorder): EventHandlers {
  const { firstQuorum, firstService } = parts;
  const { firstStore } = timeline;
  return {
    memberSevered: (quorum, member, isSevered) =>
      timeline.note(isSevered ? "voter cut off" : "voter reconnected", firstQuorum + quorum, member),

    storageContinues(store, site) {
      if (site === NONE) timeline.note("storage in all sites", firstStore + store, NONE);
      else timeline.note("storage in one site", firstStore + store, site);
    },

    roleWaiting: (service, wait, primary) =>
      timeline.note(`role awaits ${wait}`, firstService + service, primary),

    roleHeld(service, primary, isNew) {
      if (isNew) timeline.note("role moved", firstService + service, primary);
    },

    writesLost: (service, seconds, recovery) =>
      timeline.noteLength(`writes lost in ${recovery}`, firstService + service, seconds),
  };
}
