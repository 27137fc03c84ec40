/** Reads the decision of a comparison, or derives it if the release of the comparison stored none. */
import { z } from "zod";
import type { Result } from "../../metrics/estimates/result.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { readJson } from "../../storage/read-json.ts";
import { RUN_MANIFEST_FILE } from "../../storage/run-folder.ts";
import type { Evidence } from "../study/decision/evidence.ts";
import type { Difference } from "../study/differences/difference.ts";
import { rankedDesignsOf, type StudiedDesign } from "../study/studied-design.ts";
import { ComparisonChoice, type ComparisonRecommendation, RECOMMENDATION_SCHEMA } from "./choice.ts";

const MANIFEST = z.object({
  recommendation: RECOMMENDATION_SCHEMA.optional(),
  interrupted: z.boolean().optional(),
});

const OPPOSITES: Readonly<Record<string, Difference["verdict"]>> = { better: "worse", worse: "better" };

export function readRecommendation(
  folder: string,
  runs: readonly Result[],
  differences: readonly Difference[],
): ComparisonRecommendation | undefined {
  const { recommendation, interrupted } = readJson(
    verifiedResultFilePath(folder, RUN_MANIFEST_FILE),
    MANIFEST,
  );
  if (interrupted) return undefined;
  return recommendation ?? recommendationFromDifferences(runs, differences);
}

function recommendationFromDifferences(
  runs: readonly Result[],
  differences: readonly Difference[],
): ComparisonRecommendation | undefined {
  const names = runs.map(({ run }) => run.scenario.name);
  const shared = (runs[0]?.services ?? [])
    .map(({ name }) => runs.flatMap(({ services }) => services.filter((other) => other.name === name)))
    .filter((copies) => copies.length === runs.length);
  const judged = shared.filter((copies) => copies.some(({ thresholds }) => thresholds.length > 0));
  const reported = judged.length > 0 ? judged : shared;
  const isMixed = new Set(runs.map(({ run }) => run.happened === undefined)).size > 1;
  if (runs.length < 2 || reported.length === 0 || isMixed) return undefined;
  const designs = runs.map((result, number): StudiedDesign => {
    const { run, cost, services } = result;
    const common = reported.map((copies) => copies[number]);
    const total = cost.cost_period?.estimate;
    return {
      ...result,
      number,
      summary: {
        cost: total ? { total } : undefined,
        isScripted: run.happened !== undefined,
        instances: 1,
        rebalancing: names[number],
      },
      services: [...new Set([...common, ...services.filter(({ thresholds }) => thresholds.length > 0)])],
      downtimeCost: cost.cost_downtime_period,
      findings: { warnings: run.diagnostics },
    };
  });
  const evidence = evidenceOf(names, differences);
  return new ComparisonChoice(rankedDesignsOf(designs), names, reported.length, evidence).without(new Set());
}

function evidenceOf(names: readonly string[], differences: readonly Difference[]): Evidence {
  return {
    differenceOf: (earlier, later, { metric, subject }) => {
      const [first, second] = [earlier, later].sort((a, b) => a - b).map((design) => names[design]);
      const row = differences.find(
        (each) =>
          each.metric === metric &&
          each.service === subject &&
          each.than === first &&
          each.variant === second,
      );
      if (row === undefined || earlier < later) return row;
      const { estimate, lower, upper, verdict } = row;
      return { estimate: -estimate, lower: -upper, upper: -lower, verdict: OPPOSITES[verdict] ?? verdict };
    },
    // Unmet CPU is compared only between designs that differ in nothing but rebalancing.
    siteOf: (design) =>
      differences.find(({ metric, variant }) => metric === "unmet_cpu_share" && variant === names[design])
        ?.than ?? names[design],
  };
}
