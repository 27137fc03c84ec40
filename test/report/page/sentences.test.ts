import { describe, expect, test } from "vitest";
import type { ValueFor } from "../../../src/experiment/metrics/metric.ts";
import type { Objective } from "../../../src/experiment/metrics/service/objective.ts";
import type { RunManifest } from "../../../src/experiment/result/manifest.ts";
import type { ServiceResult } from "../../../src/experiment/result/result.ts";
import { joined } from "../../../src/format/joined.ts";
import type { Html } from "../../../src/report/page/html.ts";
import {
  frequencyInWords,
  furtherSentences,
  leadSentences,
  setSentences,
  verdictOnObjectives,
} from "../../../src/report/page/sentences.ts";
import type { Interval } from "../../../src/statistics/interval.ts";

const YEAR = 8760 * 3600;

function interval(estimate: number, lower: number, upper: number): Interval {
  return { estimate, lower, upper, confidence: 0.95, observations: 100, method: "given" };
}

interface Given {
  readonly name?: string;
  readonly objective?: Objective;
  readonly thresholds?: ServiceResult["thresholds"];
  readonly metrics?: Partial<ServiceResult["metrics"]>;
  readonly causes?: readonly ValueFor[];
}

/** A service that is down for a share of the time. */
function service(down: number, lower: number, upper: number, given: Given = {}): ServiceResult {
  const { name = "api", objective, thresholds = [], metrics, causes = [] } = given;
  const own = {
    availability: interval(1 - down, 1 - upper, 1 - lower),
    downtime_per_year: interval(down * YEAR, lower * YEAR, upper * YEAR),
    outages_per_year: interval(2.5, 2.4, 2.6),
    ...metrics,
  };
  return { name, objective, thresholds, metrics: own, shares: { downtime_share: causes } } as ServiceResult;
}

const MANIFEST = {
  confidence: 0.95,
  horizon_s: YEAR,
  warm_up_s: 0,
  replications: { asked: 400, finished: 400 },
} as RunManifest;

function words({ text }: Html): string {
  return text.replaceAll(/<[^>]*>/g, "").trim();
}

const objective = (verdict: Objective["verdict"]): Objective => ({ availability: 0.999, verdict });

describe("the answer in words", () => {
  test("downtime, frequency and availability with their intervals", () => {
    const sentence = leadSentences(service(1e-4, 0.8e-4, 1.3e-4), MANIFEST);
    expect(words(sentence)).toBe(
      "api is down 53 min a year (42 min … 1 h 8 min), 2.5 times a year (2.4 … 2.6): it is available 99.990 % of the time (99.987 … 99.992 %).",
    );
  });

  test("what was never down has a bound and is never available 100 %", () => {
    const never = service(0, 0, 0.01);
    const sentence = words(leadSentences(never, MANIFEST));
    expect(sentence).toBe(
      "api was never down in 400 simulated histories of 1 year each: with 95 % confidence it is down less than 3 d 16 h a year.",
    );
    expect(sentence).not.toContain("100 %");
  });

  test("an objective that is open says why, and how many replications would tell", () => {
    const lead = (toDecide: number) => {
      const metrics = { replications_to_decide: interval(toDecide, -Infinity, Infinity) };
      const open = service(1e-3, 0.8e-3, 1.2e-3, { objective: objective("undecided"), metrics });
      return words(leadSentences(open, MANIFEST));
    };
    expect(lead(Number.NaN)).toContain(
      "The objective of 99.9 % lies within the interval of the availability",
    );
    expect(lead(Number.NaN)).not.toContain("replications");
    expect(lead(12_345)).toContain("about 12,000 replications would probably tell");
    const met = service(1e-4, 0.8e-4, 1.2e-4, { objective: objective("met") });
    expect(words(leadSentences(met, MANIFEST))).not.toContain("lies within");
  });

  test("root causes are named until they make up most of the downtime", () => {
    const cause = (of: string, share: number) => ({ of, value: interval(share, share - 0.04, share + 0.04) });
    const told = (causes: readonly ReturnType<typeof cause>[]) =>
      words(furtherSentences(service(1e-4, 0, 1e-3, { causes })));
    expect(told([cause("power", 0.75), cause("disk", 0.25)])).toBe(
      "Most of its downtime is due to power (75 %, 71 … 79 %).",
    );
    expect(told([cause("power", 0.4), cause("disk", 0.35), cause("crash", 0.25)])).toBe(
      "Most of its downtime is due to power (40 %, 36 … 44 %) and disk (35 %, 31 … 39 %).",
    );
    const many = Array.from({ length: 10 }, (_, i) => cause(`c${i}`, 0.1));
    expect(told(many)).toMatch(/^Part of its downtime is due to c0 .*, c1 .* and c2 /);
    expect(told([cause("power", 1)])).toBe("All of its downtime that was seen is due to power.");
    expect(told([])).toBe("");
  });

  test("durations, with what lies past the horizon left out", () => {
    const told = (median: number, p95: number) => {
      const metrics = {
        outage_duration_median: interval(median, 100, Infinity),
        outage_duration_p95: interval(p95, 3000, Infinity),
      };
      return words(furtherSentences(service(1e-4, 0, 1e-3, { metrics })));
    };
    expect(told(120, 3600)).toBe(
      "Half of its outages are over within 2 min, one in twenty takes longer than 1 h.",
    );
    expect(told(120, Number.NaN)).toBe("Half of its outages are over within 2 min.");
    expect(told(Number.NaN, Number.NaN)).toBe("");
  });

  test("what is rarer than once a year is told in years, its bounds the other way round", () => {
    expect(words(frequencyInWords(interval(0.5, 0.2, 1)))).toBe("once in 2 years (1 … 5)");
    expect(words(frequencyInWords(interval(0.9, 0.2, 2)))).toBe("once a year (1 … 5)");
    expect(words(frequencyInWords(interval(2, 1, 3)))).toBe("2 times a year (1 … 3)");
    expect(words(frequencyInWords(interval(0.001, 0, 0.002)))).toBe("once in 1,000 years (500 or more)");
  });

  test("services alike are told of together", () => {
    const services = [service(1e-4, 0, 1e-3, { objective: objective("met") }), service(1e-4, 0, 1e-3)];
    const { availability, downtime_per_year, outages_per_year } = service(1e-4, 0.8e-4, 1.3e-4).metrics;
    const metrics = {
      mean_availability: availability,
      mean_downtime_per_year: downtime_per_year,
      mean_outages_per_year: outages_per_year,
    };
    expect(words(setSentences({ name: "tenant", services, metrics }))).toBe(
      "tenant, 2 alike, are each down 53 min a year on average (42 min … 1 h 8 min): available 99.990 % of the time (99.987 … 99.992 %). The objective of 99.9 % is met by 1 of them.",
    );
  });

  test.each([
    [[], "No replication was finished"],
    [[undefined], "How often it is down, and why"],
    [["met"], "The objective is met"],
    [["missed"], "The objective is not met"],
    [["undecided"], "Whether the objective is met is undecided"],
    [["met", "met", undefined], "All 2 objectives are met"],
    [["missed", "missed"], "None of 2 objectives is met"],
    [["met", "missed", "undecided"], "Of 3 objectives 1 not met, 1 met and 1 undecided"],
    [["undecided", "undecided"], "Of 2 objectives 2 undecided"],
  ] as const)("%j: %s", (verdicts, text) => {
    const services = verdicts.map((verdict) =>
      service(1e-4, 0, 1e-3, { thresholds: verdict ? [{ verdict, words: "", reached: undefined }] : [] }),
    );
    expect(verdictOnObjectives(services)).toBe(text);
  });

  test("names are put together, and are text", () => {
    expect(joined([])).toBe("");
    expect(joined(["a"])).toBe("a");
    expect(joined(["a", "b", "c"])).toBe("a, b and c");
    const nasty = service(1e-4, 0, 1e-3, { name: "<img src=x onerror=alert(1)>" });
    expect(leadSentences(nasty, MANIFEST).text).not.toContain("<img");
  });
});
