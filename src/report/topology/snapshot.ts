/** The state of a site at one moment of a replication, for drawing a static picture. */
import { PlaybackRecorder } from "../../analysis/interactive/recorder.ts";
import { isInitialPlacementRandom } from "../../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../../model/model.ts";
import type { SiteMoment } from "../../model/moment.ts";
import type { SamplePath } from "../../runner/replay/sample-path.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import {
  BLAST_RADIUS_FAILURE_SECONDS,
  type BlastRadii,
  blastRadiiOf,
  failActionsFor,
} from "./blast-radius.ts";
import { layOutTopology, type TopologyLayout, visibleDomainsAndHosts } from "./topology-layout.ts";

export interface TopologySnapshot {
  readonly plan: TopologyLayout;
  readonly moment: SiteMoment;
  readonly blastRadii: BlastRadii;
  /**
   * The number of the replication that is shown. It is set only if the initial placement differs between
   * replications.
   */
  readonly drawnFor?: number;
}

/**
 * The maximum number of components whose blast radius is computed in a very large topology. The limit exists
 * because each blast radius needs its own simulation.
 */
const TRIED_MAX = 24;

/**
 * Simulates a replication up to `time` seconds, then tests the failure of each drawn component from that
 * state.
 */
export function simulateTopologySnapshot(
  model: Model,
  replication: SamplePath,
  time: number,
): TopologySnapshot {
  const plan = layOutTopology(model);
  const recorder = new PlaybackRecorder(model, replication);
  const parts = visibleDomainsAndHosts(plan).slice(0, plan.scale === "folded" ? TRIED_MAX : undefined);
  const blastRadii = blastRadiiOf(
    parts,
    recorder.lookAhead(time, failActionsFor(plan, parts), BLAST_RADIUS_FAILURE_SECONDS),
  );
  const drawnFor = isInitialPlacementRandom(model) ? replication.replication : undefined;
  return { plan, moment: recorder.momentAt(time), blastRadii, drawnFor };
}

const INITIAL_SNAPSHOTS = new WeakMap<Model, { seed: string; snapshot: TopologySnapshot }>();

/** Returns the snapshot at the start of the first replication. A run prepares it while workers simulate. */
export function initialTopologySnapshot(model: Model, seed: string): TopologySnapshot {
  const known = INITIAL_SNAPSHOTS.get(model);
  if (known?.seed === seed) return known.snapshot;
  const snapshot = simulateTopologySnapshot(model, { seed, replication: 0 }, 0);
  INITIAL_SNAPSHOTS.set(model, { seed, snapshot });
  return snapshot;
}

/** Returns a caveat if other replications start with other placements, or else an empty string. */
export function randomPlacementCaveat({ drawnFor }: TopologySnapshot): string {
  if (drawnFor === undefined) return "";
  return `This is the placement of replication ${drawnFor}. Each replication draws its own, so the effect of a failure can differ.`;
}

/** Returns a caveat if the site is too large to compute every blast radius, or else an empty string. */
export function untestedBlastRadiiCaveat({ plan, blastRadii }: TopologySnapshot): string {
  if (plan.scale !== "folded") return "";
  if (blastRadii.size === 0) return "The topology is too large to simulate the failure of each host.";
  return `Because the topology is large, failures were simulated for only ${formatCountWithNoun(blastRadii.size, "failure domain")}.`;
}
