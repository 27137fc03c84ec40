/** Runs the stages of the search for advice. See docs/methods/advice.md. */

import { formatWholePercent } from "../../text/format/format.ts";
import { formatRoughValue, TIME_SCALE } from "../../text/format/rough.ts";
import { EvaluationRunner, type SearchControls, SearchInterrupted } from "../designs/evaluation-runner.ts";
import { largestCauses } from "../designs/figures.ts";
import type { DesignPool } from "../designs/pool.ts";
import { targetsOf } from "../designs/targets.ts";
import type { CatalogEntry } from "./catalog/entry.ts";
import { CATALOG } from "./catalog/index.ts";
import { confirmFindings, leadingAlternatives } from "./confirmation.ts";
import type { SiteDesign } from "./design.ts";
import { searchFewerHosts } from "./fewer-hosts.ts";
import { SearchFindings } from "./findings.ts";
import { measureHazardDowntime } from "./hazards.ts";
import { buildPlan } from "./planning.ts";
import { canRemoveSinglePoint } from "./remaining-risks.ts";
import { SAVING_MIN, Screening } from "./screening.ts";
import { singlePointsRemovedBy } from "./single-points.ts";
import { searchSloSets } from "./slo-sets.ts";
import { recordFinalVerdicts } from "./verdicts.ts";

export interface SearchOptions extends SearchControls {
  readonly seed: string;
  readonly confidence: number;
  /** The catalog entries to try. Tests pass a subset of the full catalog. */
  readonly catalog?: readonly CatalogEntry[];
}

/** Searches for changes to `baseline`. If the signal aborts, it resolves to what has been found so far. */
export async function searchForAdvice(
  pool: DesignPool,
  baseline: SiteDesign,
  options: SearchOptions,
): Promise<SearchFindings> {
  const { seed, confidence, catalog = CATALOG } = options;
  const runner = new EvaluationRunner(pool, options);
  const findings = new SearchFindings();
  try {
    runner.provisional = () => provisionalAdvice(findings, baseline);
    runner.expect(0.15);
    runner.begin("Baseline");
    const screening = await Screening.open(runner, baseline, seed, confidence);
    findings.now = screening.whole.experiment.evaluationOf(baseline);
    await buildPlan(screening, catalog, findings);
    findings.sloSets = await searchSloSets(screening, findings);
    findings.fewerHosts = await searchFewerHosts(screening, findings.plan.at(-1)?.after ?? baseline);
    screening.meanwhile([...findings.others.values()].filter(canRemoveSinglePoint), singlePointsRemovedBy);
    await confirmFindings(screening, findings, seed);
    await recordFinalVerdicts(runner, screening, findings, seed);
    runner.begin("Hazards");
    const { cheapest, fewest } = findings.sloSets ?? {};
    const shown = [
      ...findings.plan,
      ...leadingAlternatives(findings),
      ...(cheapest?.changes ?? []),
      ...(fewest?.changes ?? []),
    ];
    const savingOptions = { targets: screening.targets, confidence, isConfirmed: true, hiddenShare: 0 };
    for (const change of shown) {
      if (findings.hazards.has(change.candidate.id)) continue;
      const added = await measureHazardDowntime(runner, change, seed, savingOptions);
      if (added !== undefined) findings.hazards.set(change.candidate.id, added);
    }
  } catch (error) {
    if (!(error instanceof SearchInterrupted)) throw error;
  }
  return findings;
}

/** Returns the largest cause of downtime, and the changes that seem to save most. */
function provisionalAdvice({ now, plan, others }: SearchFindings, { model }: SiteDesign): string[] {
  const causes = now ? largestCauses(now, targetsOf(model).services).slice(0, 1) : [];
  const best = [...plan, ...[...others.values()].filter(({ status }) => status !== "harmful")]
    .filter(({ saving }) => saving.seconds.estimate >= SAVING_MIN.seconds)
    .sort((a, b) => b.saving.weighted.estimate - a.saving.weighted.estimate);
  return [
    ...causes.map(
      ({ service, cause, share }) =>
        `  ${cause} causes ${formatWholePercent(share)} of the downtime of ${service}.`,
    ),
    ...best
      .slice(0, 3)
      .map(
        ({ candidate, saving }) =>
          `  about ${formatRoughValue(saving.seconds.estimate, TIME_SCALE)} a year less: ${candidate.title}`,
      ),
  ];
}
