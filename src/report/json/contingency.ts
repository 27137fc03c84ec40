/** The output of `quorate contingency --json`. */

import type { ContingencyOutcome } from "../../analysis/contingency/contingency.ts";
import type { FailureSetPattern } from "../../analysis/contingency/groups.ts";
import type { FailureSetImpact } from "../../analysis/contingency/notable-sets.ts";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import { diagnosticsField } from "../../warnings/warning.ts";
import { cutSetText } from "../views/contingency.ts";

export function contingencyJson(outcome: ContingencyOutcome, folder: string): Record<string, unknown> {
  const { scenario, candidates, recoveries, timing } = outcome;
  const groupOf = (group: FailureSetPattern<FailureSetImpact>, time = "down_s") => ({
    words: cutSetText(group, candidates),
    size: group.sets[0].parts.length,
    sets: group.sets.map(({ parts, seconds, probability }) => ({
      parts: parts.map((part) => candidates[part].name),
      [time]: seconds,
      probability,
    })),
  });
  return {
    ...leadingManifestFields(outcome.version),
    command: "contingency",
    scenario: { name: scenario.name, title: scenario.title, sha256: scenario.sha256 },
    folder,
    seed: outcome.seed,
    at_s: outcome.at,
    apart_s: outcome.apart,
    for_s: outcome.duration,
    interrupted: outcome.interrupted,
    ...diagnosticsField(scenario.caveats?.()),
    sets: { asked: outcome.asked, finished: outcome.finished },
    placements: outcome.placements,
    parts: candidates.map(({ kind, name }) => ({ kind: kind.slice(0, -1), name })),
    services: outcome.services.map(
      ({ service, needsNoFailure, counts, losing, interrupting, worsening }, i) => ({
        service,
        needs_no_failure: needsNoFailure,
        counts,
        lost_with: losing.map((group) => groupOf(group)),
        interrupted_with: interrupting.map((group) => groupOf(group)),
        worse_with: worsening.map((group) => ({
          effect: group.sets[0].isLost ? "lost" : "interrupted",
          ...groupOf(group),
        })),
        degraded_without_failure: outcome.degradations[i].needsNoFailure,
        degraded_with: outcome.degradations[i].interrupting.map((group) => groupOf(group, "degraded_s")),
      }),
    ),
    ...(recoveries && { recoveries: recoveries.rows }),
    timing: { workers: timing.workers, wall_s: timing.wall, events: timing.events },
  };
}
