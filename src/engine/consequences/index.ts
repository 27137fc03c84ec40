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
import type { Context } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { changeConsequences } from "./changes.ts";
import { clusterConsequences } from "./clusters.ts";
import { failureConsequences } from "./failures.ts";
import { hostConsequences, hostEffectConsequences } from "./hosts.ts";
import { instanceConsequences } from "./instances.ts";
import { kubernetesConsequences } from "./kubernetes.ts";
import { siteConsequences } from "./sites.ts";
import { storageConsequences } from "./storage.ts";

/**
 * Returns all event handlers in the order in which they run, grouped by subject, such as hosts or storage.
 * Each event has its main handler in one of the first seven groups. Any additional handlers for Kubernetes
 * and for sites run after the main handler.
 */
export function consequences(context: Context, mechanisms: Mechanisms): EventHandlers[] {
  return [
    failureConsequences,
    hostConsequences,
    hostEffectConsequences,
    instanceConsequences,
    storageConsequences,
    changeConsequences,
    clusterConsequences,
    kubernetesConsequences,
    siteConsequences,
  ].flatMap((subject) => subject(context, mechanisms));
}
