/** Time 0 of a replication: domains, hosts and what was placed come up; the rest waits to be restarted. */

import { outermostFirst } from "../model/nesting.ts";
import { engineCause } from "../model/parts.ts";
import type { Mechanisms } from "./mechanisms/all.ts";
import type { Context } from "./mechanisms/context.ts";
import type { Events } from "./mechanisms/events.ts";
import { LOST } from "./state/state.ts";

/** Brings everything up. What is down from the beginning is only told to `records`: nothing follows from it. */
export function bringUp(context: Context, mechanisms: Mechanisms, records: Events): void {
  const { model, parts, events } = context;
  const { hosts, quorums, detection, services } = mechanisms;
  for (let domain = 0; domain < model.domains.length; domain++) {
    events.partChanged(parts.firstDomain + domain, true);
  }
  for (let host = 0; host < model.hosts.length; host++) hosts.refresh(host);
  for (const cluster of outermostFirst(model)) {
    for (const instance of model.clusters[cluster].instances) bringUpInstance(mechanisms, instance);
  }
  quorums.begin();
  detection.begin();
  startLate(context, mechanisms, records);
  for (let service = 0; service < model.services.length; service++) {
    if (!services.isUp(service)) records.partChanged(parts.firstService + service, false);
  }
}

/** Lets everything begin that happens by itself. */
export function startClocks(mechanisms: Mechanisms): void {
  mechanisms.failures.start();
  mechanisms.commonCauses.start();
  mechanisms.hosts.start();
  mechanisms.script.start();
  mechanisms.traces.start();
  mechanisms.demand.start();
  mechanisms.rounds.start();
  mechanisms.returnHome.start();
}

/** Also tells the host that the instance is, if it is one: it may be that it cannot be used yet. */
function bringUpInstance({ instances, nesting, volumes }: Mechanisms, instance: number): void {
  instances.refresh(instance);
  nesting.instanceChanged(instance);
  const host = nesting.hostIn(instance);
  if (host >= 0) volumes.reachChanged(host);
}

/** What there was no room for at the beginning: one incident in each cluster concerned. */
function startLate({ model, state, parts, events }: Context, { restart }: Mechanisms, records: Events): void {
  const cause = engineCause(model, "not yet started");
  model.clusters.forEach(({ instances }, cluster) => {
    const late = instances.filter((instance) => state.phase[instance] === LOST);
    if (late.length > 0) events.incidentOpened(cause, parts.firstCluster + cluster);
    for (const instance of late) {
      records.instanceLost(instance);
      restart.neverStarted(instance);
    }
  });
}
