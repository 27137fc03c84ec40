/** Runs the capacity search, and describes its design. */

import { describeHardware } from "../../../src/analysis/size/hardware.ts";
import {
  capacityChecksFailingToday,
  describeUnknownInputs,
} from "../../../src/analysis/size/input-checks.ts";
import { smallestDesignByCapacity } from "../../../src/analysis/size/minimum.ts";
import { prepareSizing } from "../../../src/analysis/size/question.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

export async function designOf(text, platform, { changes = {}, sheet, ...inputs } = {}) {
  const resolved = parseScenario(text, "site.yaml", changes);
  const asked = { platforms: [platform], prices: sheet && "prices.yaml", ...inputs };
  const { families, today, prices, services } = prepareSizing(resolved, compile(resolved), asked, sheet);
  const { clusters } = families.get(platform);
  const found = await smallestDesignByCapacity(families.get(platform), async () => {});
  if (!found.design) return found;
  return {
    ...describeHardware(found, { current: today, clusters, prices }),
    services,
    todayFails: capacityChecksFailingToday(today),
    unknown: describeUnknownInputs(today, clusters).join(" "),
  };
}

export const rolesOf = ({ clusters }) =>
  clusters.flatMap(({ materials }) => materials.map(({ count, role }) => `${count} ${role}`)).join(", ");

export const siteOf = (cluster, top = "") =>
  `${top}\nclusters: {prod: {platform: vsphere, rebalancing: none, demand: 5%, ${cluster}}}\nservices: {app: {needs: all of vm}}`;
