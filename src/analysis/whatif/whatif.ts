/** Answers questions about a present site by combining the outcomes of several seeds. */
import { grouped } from "../../text/format/grouped.ts";
import { UNSAFE_KINDS, type WhatIfAnswer, type WhatIfFinding, type WhatIfTable } from "./answer.ts";
import { type SeedOutcome, SiteProbe, type WhatIfQuestion } from "./probe.ts";
import type { PresentSite } from "./site.ts";

/** A question gets `most` seeds if the instances of all questions and seeds stay within `work`. */
const SEEDS = { least: 3, most: 20, work: 50_000 };

export function answerQuestion(site: PresentSite, question: WhatIfQuestion): WhatIfAnswer {
  return { ...answerAll(site, [question])[0], already: alreadyBroken(site) };
}

/** Drains and fails each node, host and location in turn. */
export function answerTable(site: PresentSite, onProgress?: (done: number, of: number) => void): WhatIfTable {
  const targets = site.targets.filter(({ hosts }) => hosts.length > 0);
  const questions = targets.flatMap((target) => [
    { drains: [target], failures: [] },
    { drains: [], failures: [target] },
  ]);
  const answers = answerAll(site, questions, onProgress);
  const rows = targets.map(({ name, kind }, i) => ({
    name,
    kind,
    drain: answers[2 * i],
    failure: answers[2 * i + 1],
  }));
  const rank = ({ verdict }: WhatIfAnswer): number => ["safe", "unknown", "unsafe"].indexOf(verdict);
  const harm = ({ findings }: WhatIfAnswer): number => findings.filter(isUnsafe).length;
  rows.sort(
    (a, b) =>
      rank(b.drain) - rank(a.drain) ||
      rank(b.failure) - rank(a.failure) ||
      harm(b.drain) - harm(a.drain) ||
      harm(b.failure) - harm(a.failure),
  );
  return { rows, already: alreadyBroken(site) };
}

function answerAll(
  site: PresentSite,
  questions: readonly WhatIfQuestion[],
  onProgress?: (done: number, of: number) => void,
): WhatIfAnswer[] {
  const seeds = Math.max(
    SEEDS.least,
    Math.min(SEEDS.most, Math.floor(SEEDS.work / (site.instances.length * questions.length))),
  );
  const probe = new SiteProbe(site);
  const outcomes = questions.map((): SeedOutcome[] => []);
  for (let seed = 0; seed < seeds; seed++) {
    probe.begin("whatif", seed);
    questions.forEach((question, i) => {
      outcomes[i].push(probe.ask(question));
      onProgress?.(seed * questions.length + i + 1, seeds * questions.length);
    });
  }
  return questions.map((question, i) => combined(question, outcomes[i]));
}

function isUnsafe({ kind }: WhatIfFinding): boolean {
  return UNSAFE_KINDS.includes(kind);
}

function combined({ drains, failures }: WhatIfQuestion, outcomes: readonly SeedOutcome[]): WhatIfAnswer {
  const seeds = outcomes.length;
  const lengthOf = ({ down_s }: WhatIfFinding): number => down_s ?? Number.MAX_VALUE;
  const seen = outcomes.flatMap(({ findings }, seed) => findings.map((finding) => ({ finding, seed })));
  const findings = grouped(seen, ({ finding }) => `${finding.kind} ${finding.subject}`)
    .map(([, same]) => ({
      ...same.map(({ finding }) => finding).sort((a, b) => lengthOf(a) - lengthOf(b))[same.length >> 1],
      sometimes: new Set(same.map(({ seed }) => seed)).size < seeds,
    }))
    .sort((a, b) => Number(a.sometimes) - Number(b.sometimes) || lengthOf(b) - lengthOf(a));
  const unknowns = [...new Set(outcomes.flatMap((outcome) => outcome.unknowns))];
  const workloads = grouped(
    outcomes.flatMap((outcome) => [...outcome.workloads]),
    ([workload]) => workload,
  ).map(([, same]) => ({
    ...same[0][1],
    ready_min: Math.min(...same.map(([, { ready_min }]) => ready_min)),
    ready_end: Math.min(...same.map(([, { ready_end }]) => ready_end)),
  }));
  return {
    verdict: findings.some(isUnsafe) ? "unsafe" : unknowns.length > 0 ? "unknown" : "safe",
    drains: drains.map(({ name }, i) => {
      const finished = outcomes
        .map((outcome) => outcome.drains[i])
        .filter(Number.isFinite)
        .sort((a, b) => a - b);
      const finishes = finished.length === seeds;
      return {
        name,
        finishes,
        sometimes: !finishes && finished.length > 0,
        duration_s: finishes ? Math.round(finished[seeds >> 1]) : null,
      };
    }),
    failures: failures.map(({ name }) => name),
    findings,
    workloads,
    unknowns,
    already: [],
    seeds,
  };
}

function alreadyBroken({ hosts, instances }: PresentSite): string[] {
  return [
    ...hosts.flatMap(({ name, closed, broken = closed }) => (broken ? `${name} is ${broken}.` : [])),
    ...instances.flatMap((pod) =>
      pod?.state ? `${pod.name} is ${pod.state === "unready" ? "not ready" : "Pending"}.` : [],
    ),
  ];
}
