/** The wording of SLO verdicts, for every output. */
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { overallVerdict, type Threshold } from "../../metrics/definitions/service/thresholds.ts";
import type { ServiceEstimates } from "../../metrics/estimates/result.ts";
import { verdictReason } from "../../metrics/estimates/verdict-reason.ts";
import { scaleInterval } from "../../statistics/interval.ts";
import { formatDuration, formatExactPercent, formatShare } from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { inBrackets, PERCENT, rough, roughly } from "../../text/format/rough.ts";
import type { Cell, Line } from "../document/document.ts";

export const VERDICTS = {
  met: { estimate: "met", interval: "", tone: "good" },
  missed: { estimate: "not met", interval: "", tone: "bad" },
  undecided: { estimate: "undecided", interval: "", tone: "warn" },
} as const satisfies Record<SloVerdict, Cell>;

export const CHART_VERDICTS = { met: "good", missed: "bad", undecided: "undecided" } as const;

/** Returns the combined verdict on a service's SLOs, with the target and, if undecided, the reason. */
export function verdictCell(service: ServiceEstimates): Cell | undefined {
  const { thresholds } = service;
  const decisive = thresholds.find(({ verdict }) => verdict === overallVerdict(thresholds));
  if (decisive === undefined) return undefined;
  const { estimate, tone } = VERDICTS[decisive.verdict];
  const count = thresholds.filter(({ verdict }) => verdict === decisive.verdict).length;
  const single = decisive.years === undefined ? `${decisive.words}: ` : "";
  const target = thresholds.length > 1 ? `${count} of ${thresholds.length} ` : single;
  return { estimate: target + estimate, interval: verdictReason(service, decisive).label, tone };
}

/** Formats downtime as a share of the error budget. Returns undefined if the service has no budget. */
export function budgetCell({ metrics, objective }: ServiceEstimates): Cell | undefined {
  const budget = metrics.error_budget?.estimate;
  if (objective === undefined || !budget) return undefined;
  const used = scaleInterval(metrics.downtime_per_year, 1 / budget);
  const text =
    used.estimate === 0
      ? { estimate: `< ${rough(used.upper, PERCENT)}`, interval: "" }
      : roughly(used, PERCENT);
  return { ...text, tone: VERDICTS[objective.verdict].tone, bar: used.estimate };
}

/**
 * Returns a sentence for each missed or undecided SLO. If `hasRates` is false, the sentences omit the share
 * of the error budget used. Pass false if failures were scripted instead of random.
 */
export function openSloLines(services: readonly ServiceEstimates[], hasRates = true): Line[] {
  return services.flatMap((service) =>
    service.thresholds
      .filter(({ verdict }) => verdict !== "met")
      .map((slo) => verdictLine(service, slo, hasRates)),
  );
}

/** Returns one sentence on the SLOs that are met, naming the service that uses the most error budget. */
export function metSloLine(services: readonly ServiceEstimates[]): Line | undefined {
  const met = services.flatMap((service) =>
    service.thresholds.filter(({ verdict }) => verdict === "met").map((slo) => ({ service, slo })),
  );
  if (met.length < 2) return met[0] && verdictLine(met[0].service, met[0].slo);
  const [closest] = met
    .flatMap(({ service, slo }) => {
      const used = slo.years === undefined ? budgetCell(service) : undefined;
      return used === undefined ? [] : { name: service.name, ...used };
    })
    .sort((a, b) => (b.bar ?? 0) - (a.bar ?? 0));
  const most = closest ? `; ${closest.name} uses the most of its error budget, ${closest.estimate}` : "";
  return { text: `${met.length} SLOs are met${most}.`, tone: "good" };
}

function verdictLine(service: ServiceEstimates, slo: Threshold, hasRates = true): Line {
  const { verdict, words, years, reached } = slo;
  const { tone } = VERDICTS[verdict];
  if (verdict === "undecided") {
    const target = years === undefined ? `${words} SLO` : `yearly SLO (${words})`;
    const { clause } = verdictReason(service, slo);
    return { text: `The ${target} of ${service.name} is undecided because ${clause}.`, tone };
  }
  const claim = `${service.name} ${verdict === "met" ? "meets" : "misses"} its`;
  if (years !== undefined && reached !== undefined) {
    const share =
      reached.estimate > 0 && reached.estimate < 1
        ? inBrackets(formatShare(reached))
        : formatShare(reached).interval;
    const text = `${claim} yearly SLO: ${share} of years ${yearlyCondition(slo)}, and the target is ${formatExactPercent(years)}.`;
    return { text, tone };
  }
  const used = hasRates && budgetCell(service);
  return {
    text: `${claim} ${words} SLO${used ? ` on average, using ${used.estimate} of the error budget` : ""}.`,
    tone,
  };
}

function yearlyCondition({ availability, longest }: Threshold): string {
  return joined([
    ...(availability === undefined ? [] : [`reach ${formatExactPercent(availability)}`]),
    ...(longest === undefined ? [] : [`have no outage over ${formatDuration(longest)}`]),
  ]);
}

/** Summarizes the verdicts on all SLOs in a few words, for a heading. */
export function sloHeadline(services: readonly ServiceEstimates[]): string {
  if (services.length === 0) return "There are no results for any service";
  const verdicts = services.flatMap(({ thresholds }) => thresholds.map(({ verdict }) => verdict));
  if (verdicts.length === 0) return "Availability (no SLO is set)";
  const counts = (["missed", "undecided", "met"] as const)
    .map((verdict) => ({ ...VERDICTS[verdict], count: verdicts.filter((v) => v === verdict).length }))
    .filter(({ count }) => count > 0);
  if (verdicts.length === 1) return `The SLO is ${counts[0].estimate}`;
  const clauses = counts.map(({ count, estimate }) => `${count} ${count === 1 ? "is" : "are"} ${estimate}`);
  if (counts.length > 1) return `Of ${verdicts.length} SLOs, ${joined(clauses)}`;
  const [{ count, estimate, tone }] = counts;
  if (tone === "bad") return `None of the ${count} SLOs is met`;
  return `${count === 2 ? "Both" : `All ${count}`} SLOs are ${estimate}`;
}
