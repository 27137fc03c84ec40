/**
 * Counts the instances that one descheduler run evicts to restore a topology spread (`balanceDomains`). The
 * descheduler pairs full domains with empty ones, and can therefore evict more than is necessary.
 */
import { NONE } from "../../../kernel/none.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import { INSTANCE_STARTING } from "../../state/phases.ts";
import { clusterHostsOfRule } from "../../state/rules.ts";
import type { MechanismContext } from "../context.ts";

/**
 * Returns the number of instances to evict from each place of `rule`. Only places with a ready host count.
 */
export function surplusByPlace(state: MechanismContext["state"], rule: PlacementRule): Int32Array {
  const { placeOfHost, places, maxSkew = 1 } = rule;
  const counts = new Int32Array(places);
  for (const instance of rule.instances) {
    const host = state.targetOf[instance] === NONE ? state.hostOf[instance] : state.targetOf[instance];
    if (state.phase[instance] >= INSTANCE_STARTING && placeOfHost[host] >= 0) counts[placeOfHost[host]]++;
  }
  const ready = clusterHostsOfRule(state.model, rule).filter(
    (host) => placeOfHost[host] >= 0 && state.isConnected(host),
  );
  const open = [...new Set(ready.map((host) => placeOfHost[host]))].sort((a, b) => counts[a] - counts[b]);
  const mean = open.reduce((total, place) => total + counts[place], 0) / open.length;
  const surplus = new Int32Array(places);
  while (open.length > 1) {
    if (counts[open[open.length - 1]] <= mean) open.pop();
    const [empty, full] = [open[0], open[open.length - 1]];
    const halfExcess = (counts[full] - counts[empty] - maxSkew) / 2;
    const moved = Math.ceil(Math.min(counts[full] - mean, mean - counts[empty], halfExcess));
    if (moved <= 0) {
      open.shift();
      continue;
    }
    surplus[full] += moved;
    counts[full] -= moved;
    counts[empty] += moved;
  }
  return surplus;
}
