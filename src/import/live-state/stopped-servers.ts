/**
 * Assumes that the stopped servers of a failed OpenStack host are evacuated before its running ones, as
 * Masakari may do.
 */
import type { Cluster } from "../../model/clusters.ts";
import type { Model } from "../../model/model.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";

export function addStoppedServerAssumption(draft: LiveSiteDraft, { source, index }: ClusterDraft): void {
  if (!source.facts.hasStoppedServers) return;
  const evacuating = ({ clusters }: Model, evacuatesStopped: boolean): Cluster[] =>
    clusters.with(index, { ...clusters[index], recovery: { ...clusters[index].recovery, evacuatesStopped } });
  draft.model.clusters = evacuating(draft.model, true);
  draft.assumptions.push({
    check: "capacity",
    unless: "it is evacuated before the stopped servers, which Masakari moves too",
    lift: (site) => ({ ...site, model: { ...site.model, clusters: evacuating(site.model, false) } }),
  });
}
