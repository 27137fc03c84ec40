/**
 * Decides which mechanisms react to each event, and in which order. Comments in these files mark the orders
 * that correctness depends on. They follow three rules:
 * 1. A mechanism that can prevent a component from being up reacts before `refresh` publishes that it is up.
 * 2. The state of hosts and volumes is published before that of the instances on them.
 * 3. A mechanism that wants free capacity schedules an attempt for the same instant, and so sees the final
 * state. The first to schedule one gets the capacity.
 *
 * Any other order is arbitrary, but changing it can still change results: timers that are due at the same
 * time fire in the order in which they were scheduled.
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
