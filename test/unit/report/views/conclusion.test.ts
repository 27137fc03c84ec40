import { expect, it } from "vitest";
import type { Difference } from "../../../../src/analysis/study/differences/difference.ts";
import type { ServiceResult } from "../../../../src/metrics/estimates/result.ts";
import {
  downtimeConclusionsByService,
  servicesNeverDown,
} from "../../../../src/report/views/compare/conclusion.ts";

const MINUTE = 60;
/** An empty set of never-down services, meaning that every service had an outage. */
const NONE: ReadonlySet<string> = new Set();

type DifferenceFields = Partial<Difference> & { readonly minutes?: readonly [number, number, number] };

function difference(
  variant: string,
  than: string,
  verdict: Difference["verdict"],
  fields: DifferenceFields = {},
): Difference {
  const { minutes: [lower, estimate, upper] = [0, 0, 0], ...rest } = fields;
  return {
    service: "api",
    metric: "downtime_per_year",
    unit: "s/year",
    variant,
    than,
    estimate: estimate * MINUTE,
    lower: lower * MINUTE,
    upper: upper * MINUTE,
    confidence: 0.95,
    comparisons: 1,
    verdict,
    chance_better: Number.NaN,
    correlation: 0,
    variance_saved: 0,
    replications: 400,
    replications_needed: Number.NaN,
    method: "",
    ...rest,
  };
}

const sentences = (...differences: Difference[]) =>
  downtimeConclusionsByService(differences, NONE)[0].sentences;

it("names the better of two variants in either order, with the interval stated in its favor", () => {
  const minutes = [-70, -41, -12] as const;
  expect(sentences(difference("three", "two", "better", { minutes }))).toEqual([
    "three is better: its downtime per year is 41 min (12 … 70) less than two, with 95 % confidence.",
  ]);
  const other = [12, 41, 70] as const;
  expect(sentences(difference("three", "two", "worse", { minutes: other }))).toEqual([
    "two is better: its downtime per year is 41 min (12 … 70) less than three, with 95 % confidence.",
  ]);
});

it("estimates the replications needed when the difference is not significant", () => {
  const fields = { minutes: [-12, -4, 3], replications_needed: 4321 } as const;
  expect(sentences(difference("three", "two", "undecided", fields))).toEqual([
    "There is no significant difference between two and three: three changes the downtime per year of two by −4 min (−12 … +3), with 95 % confidence.",
    "About 4,300 replications should detect a difference of the observed size.",
  ]);
});

it("calls the difference too small when the replications needed cannot be estimated", () => {
  const [, last] = sentences(difference("three", "two", "undecided", { minutes: [-1, 0, 1] }));
  expect(last).toMatch(/too small/);
});

it("reports two variants that were identical in all replications", () => {
  expect(sentences(difference("three", "two", "alike"))).toEqual([
    "two and three were identical in all 400 replications.",
  ]);
});

it("reports a service that was never down, without asking for more replications", () => {
  const pairs = [difference("b", "a", "alike"), difference("c", "a", "alike"), difference("c", "b", "alike")];
  expect(downtimeConclusionsByService(pairs, new Set(["api"]))).toEqual([
    {
      service: "api",
      kind: "none",
      sentences: ["The service had no outage in 400 replications of a, b or c."],
    },
  ]);
});

it("counts a service as never down only if it had no outage in any variant", () => {
  const service = (name: string, estimate: number) =>
    ({ name, metrics: { availability: { estimate } } }) as ServiceResult;
  const runs = [
    { services: [service("api", 1), service("workers", 1), service("only here", 1)] },
    { services: [service("api", 1), service("workers", 0.9999)] },
  ];
  expect([...servicesNeverDown(runs)]).toEqual(["api", "only here"]);
});

it("names the best of several only when it beats every other", () => {
  const minutes = [-70, -41, -12] as const;
  const pairs = [
    difference("b", "a", "better", { minutes }),
    difference("c", "a", "undecided", { minutes: [-5, 1, 6], replications_needed: 900 }),
    difference("c", "b", "worse", { minutes: [12, 42, 71] }),
  ];
  expect(downtimeConclusionsByService(pairs, NONE)[0]).toMatchObject({ kind: "best", best: "b" });
  expect(sentences(...pairs)[0]).toBe(
    "b is the best of 3: its downtime per year is 41 min (12 … 70) less than a and 42 min (12 … 71) less than c, with 95 % confidence.",
  );
});

it("lists the worse variants and the undecided pairs when none is best", () => {
  const pairs = [
    difference("b", "a", "better", { minutes: [-70, -41, -12] }),
    difference("c", "a", "better", { minutes: [-80, -45, -14] }),
    difference("c", "b", "undecided", { minutes: [-9, -4, 2], replications_needed: 900 }),
  ];
  const [conclusion] = downtimeConclusionsByService(pairs, NONE);
  expect(conclusion.kind).toBe("some");
  expect(conclusion.best).toBeUndefined();
  expect(conclusion.sentences).toEqual([
    "a is worse: its downtime per year is 41 min (12 … 70) more than b and 50 min (10 … 80) more than c, with 95 % confidence.",
    "There is no significant difference between b and c: c changes the downtime per year of b by −4 min (−9 … +2), with 95 % confidence.",
    "About 900 replications should detect a difference of the observed size.",
  ]);
});

it("bounds the differences between undecided variants, and gives the fewest replications that would detect one", () => {
  const pairs = [
    difference("b", "a", "undecided", { minutes: [-9, -4, 2], replications_needed: 900 }),
    difference("c", "a", "undecided", { minutes: [-12, -1, 5], replications_needed: 9000 }),
    difference("c", "b", "undecided", { minutes: [-3, 1, 4] }),
  ];
  expect(sentences(...pairs)).toEqual([
    "There is no significant difference between a, b and c: any two of them differ by less than 12 min per year, with 95 % confidence.",
    "About 900 replications should detect a difference of the observed size.",
  ]);
});

it("draws a separate conclusion for each service", () => {
  const pairs = [
    difference("b", "a", "better", { minutes: [-3, -2, -1] }),
    difference("b", "a", "alike", { service: "workers" }),
    difference("b", "a", "worse", { service: "workers", metric: "outages_per_year" }),
  ];
  expect(downtimeConclusionsByService(pairs, NONE).map(({ service, kind }) => [service, kind])).toEqual([
    ["api", "best"],
    ["workers", "none"],
  ]);
});
