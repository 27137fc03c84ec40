/**
 * Selects the hosts that the dedicated admission policy keeps empty for failover: the last of each cluster's
 * initial hosts.
 */
import type { Model } from "../../../model/model.ts";

/**
 * Returns an array with 1 for each dedicated failover host, which receives instances only through restarts.
 */
export function failoverHosts(model: Model): Uint8Array {
  const isFailoverHost = new Uint8Array(model.hosts.length);
  for (const { admission, hosts } of model.clusters) {
    if (admission.policy !== "dedicated") continue;
    const first = hosts.filter((host) => model.hosts[host].joins === undefined);
    for (const host of first.slice(Math.max(0, first.length - admission.hosts))) isFailoverHost[host] = 1;
  }
  return isFailoverHost;
}
