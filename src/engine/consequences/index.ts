/**
 * Decides which mechanisms react to each event, and in which order. Where correctness depends on the order of
 * calls, a comment in the handler says so. Three rules govern those cases:
 * 1. A mechanism that can keep a component down reacts before `refresh` announces that the component is up.
 * 2. The state of hosts and volumes is announced before the state of the instances on them.
 * 3. A mechanism that wants free capacity schedules an attempt for the same instant, and so sees the final
 *    state. The first mechanism to schedule an attempt gets the capacity.
 *
 * Outside these rules the order is arbitrary, but changing it can still change results, because simultaneous
 * timers fire in the order in which they were scheduled.
 */
import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { plannedChangeEventHandlers } from "./changes.ts";
import { clusterEventHandlers } from "./clusters.ts";
import { failureEventHandlers } from "./failures.ts";
import { hostEventHandlers, hostSupplyEventHandlers } from "./hosts.ts";
import { instanceEventHandlers } from "./instances.ts";
import { kubernetesEventHandlers } from "./kubernetes.ts";
import { siteEventHandlers } from "./sites.ts";
import { storageEventHandlers } from "./storage.ts";

/**
 * Returns all event handlers in the order in which they run, grouped by subject, such as hosts or storage.
 * Each event has its main handler in one of the first seven groups. Any additional handlers for Kubernetes
 * and for sites run after the main handler.
 */
export function orderedEventHandlers(context: MechanismContext, mechanisms: Mechanisms): EventHandlers[] {
  return [
    failureEventHandlers,
    hostEventHandlers,
    hostSupplyEventHandlers,
    instanceEventHandlers,
    storageEventHandlers,
    plannedChangeEventHandlers,
    clusterEventHandlers,
    kubernetesEventHandlers,
    siteEventHandlers,
  ].flatMap((subject) => subject(context, mechanisms));
}
