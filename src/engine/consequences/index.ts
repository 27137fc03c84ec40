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

/** Each event belongs to one of the first seven subjects. Pods and sites add their reactions afterward. */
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
