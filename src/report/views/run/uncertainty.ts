/**
 * How much each uncertain parameter adds to the uncertainty of a run's downtime, and which to measure first.
 */
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { hasParameterUncertainty } from "../../../metrics/estimates/verdict-reason.ts";
import { parsePath } from "../../../scenario/paths.ts";
import { formatDurationInterval, formatWholePercent } from "../../../text/format/format.ts";
import { grouped } from "../../../text/format/grouped.ts";
import { inBrackets } from "../../../text/format/rough.ts";
import { groupedTable, numeric, type Section, section } from "../../document/document.ts";
import { leadingServices, withCi } from "../services.ts";

/** Advises measuring each uncertain parameter that is the main source of a service's uncertainty. */
export function measureFirstLines({ run }: Result, services: readonly ServiceResult[]): string[] {
  const byParameter = grouped(services.filter(hasParameterUncertainty), ({ each }) => each.doubt_share[0].of);
  return byParameter.map(([path, [{ name, each }]]) => {
    const median = run.unknowns?.find((unknown) => unknown.name === path)?.middle;
    const downtime = inBrackets(formatDurationInterval(each.downtime_per_year_given[0].value));
    return `Measuring "${parameterName(path)}" would narrow the CI most. If that parameter is ${median}, ${name} has ${downtime} of downtime per year.`;
  });
}

export function uncertaintySection(result: Result, most: number, prefix = ""): Section | undefined {
  const groups = leadingServices(result, most).map(({ name, each }) => ({
    title: name,
    rows: each.downtime_per_year_given.map((conditional, i) => ({
      ...conditional,
      share: each.doubt_share[i].value.estimate,
    })),
  }));
  return section(
    { id: `${prefix}uncertainty`, title: "Parameter uncertainty", fold: "screen" },
    groupedTable("Contribution of each uncertain parameter", groups, [
      ["parameter", ({ of }) => parameterName(of)],
      [
        numeric("share of the variance"),
        ({ share }) => ({ estimate: formatWholePercent(share), interval: "", bar: share }),
      ],
      [
        numeric(withCi("downtime per year if it is at its median", result.run)),
        ({ value }) => formatDurationInterval(value),
      ],
    ]),
  );
}

/** The keys that are dropped to shorten a parameter's path, such as `domains` in `domains.array`. */
const SECTIONS = ["domains", "clusters", "hosts", "instances", "services", "changes", "people", "failures"];

/** Shortens `domains.array.failures.outage.mtbf` to `array outage mtbf`. */
function parameterName(path: string): string {
  return parsePath(path)
    .filter((key, i, keys) => i % 2 === 1 || i === keys.length - 1 || !SECTIONS.includes(key))
    .join(" ");
}
