/** Records the events of stretched storage, failover and data loss in the timeline. */
import { NONE } from "../../kernel/none.ts";
import type { Context } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { Timeline } from "./timeline.ts";

/** Returns the listener that adds those events to `timeline`. */
export function siteTimeline({ parts }: Context, timeline: Timeline): EventHandlers {
  const { firstDomain, firstQuorum, firstService } = parts;
  const { firstStore } = timeline;
  return {
    memberSevered: (quorum, member, isSevered) =>
      timeline.note(isSevered ? "voter cut off" : "voter reconnected", firstQuorum + quorum, member),

    storageContinues(store, site) {
      if (site === NONE) timeline.note("storage in all sites", firstStore + store, NONE);
      else timeline.note("storage in one site", firstStore + store, site);
    },

    storageStopped: (store) => timeline.note("storage stopped", firstStore + store, NONE),
    votesMoved: (store, site) => timeline.note("votes moved", firstStore + store, site),
    takeoverAwaited: (store) => timeline.note("takeover awaited", firstStore + store, NONE),
    arrayDestroyed: (array) => timeline.note("array destroyed", firstDomain + array, NONE),
    roleWaiting: (service, wait, primary) =>
      timeline.note(`role awaits ${wait}`, firstService + service, primary),

    roleHeld(service, primary, isNew) {
      if (isNew) timeline.note("role moved", firstService + service, primary);
    },

    failoverFailed: (service) => timeline.note("failover failed", firstService + service, NONE),
    brainSplit: (service, rival) => timeline.note("split brain", firstService + service, rival),

    writesLost: (service, seconds, recovery) =>
      timeline.noteLength(`writes lost in ${recovery}`, firstService + service, seconds),
  };
}
