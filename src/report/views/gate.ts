/** The output of `quorate compare --against`. */

import { pluralize } from "../../text/format/format.ts";
import { TIME } from "../../text/format/rough.ts";
import { type Document, list, numeric, quiet, section, table, text } from "../document/document.ts";
import { changeCell } from "./compare/change.ts";
import { costTable } from "./compare/costs.ts";
import { type Compared, leadingMetric, pairsIn } from "./compare/variant-pairs.ts";
import { flooredTime, needsDigits, withAskedDigits } from "./floor.ts";
import { truncated } from "./import.ts";
import { briefDowntimeCell, leadingServices, omittedServices, withCi } from "./services.ts";
import { verdictCell } from "./verdict.ts";

interface GateResult extends Compared {
  readonly against: string;
  readonly changes: readonly string[];
  readonly failures: readonly string[];
}

const ROWS_MAX = 15;

export function gateView(
  file: string,
  { against, changes, failures, runs, differences }: GateResult,
  isFull = false,
): Document {
  const title = `${file} ${failures.length > 0 ? "fails" : "passes"} the check against ${against}`;
  const most = isFull ? Infinity : ROWS_MAX;
  const reasons = text(
    ...truncated(
      failures.map((clause) => `Failed: ${clause}.`),
      most,
      "failures",
    ).map((line) => ({ text: line, tone: "bad" as const })),
  );
  const edits = section({ title: "What changed" }, list(truncated(changes, most, "changes")));
  if (runs.length === 0) return { title, blocks: [reasons ?? text("The scenario has not changed."), edits] };
  const [before, after] = runs;
  const rows = leadingServices(after)
    .map((service) => {
      const pairs = pairsIn(differences, service.name, leadingMetric(differences, service.name));
      const size =
        pairs[0]?.verdict === "worse" || pairs[0]?.verdict === "better" ? Math.abs(pairs[0].estimate) : 0;
      return { service, old: before.services.find(({ name }) => name === service.name), pairs, size };
    })
    .sort((a, b) => b.size - a.size);
  const effects = table("Downtime per year", rows.slice(0, most), [
    ["service", ({ service }) => service.name],
    [numeric("before"), ({ old }) => old && briefDowntimeCell(old)],
    [numeric("after"), ({ service }) => briefDowntimeCell(service)],
    [
      numeric(withCi("change", after.run)),
      ({ service, pairs }) => {
        const cell = changeCell(pairs, after.run.scenario.name, TIME);
        return cell && flooredTime(pairs[0], cell, needsDigits(service) || pairs[0].verdict === "alike");
      },
    ],
    ["SLO before", ({ old }) => old && verdictCell(old)],
    ["SLO after", ({ service }) => verdictCell(service)],
  ]);
  const hasSameCosts =
    new Set(runs.map(({ run: { cost } }) => `${cost?.currency} ${cost?.period_s}`)).size === 1;
  const notes = text(
    omittedServices(rows.length - most, "listed by --full"),
    quiet(
      `Both versions had the same failures in ${pluralize(after.run.replications.finished, "replication")}.`,
    ),
  );
  return {
    title,
    blocks: withAskedDigits(
      [
        reasons,
        edits,
        section({ title: "Downtime per year" }, effects, hasSameCosts && costTable(runs, differences), notes),
      ],
      runs,
      isFull,
    ),
  };
}
