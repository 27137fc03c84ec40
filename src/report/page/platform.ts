/** Placement rules that are broken at times, and what the platform has to do in a year. */
import { toldMetrics } from "../../experiment/metrics/metric.ts";
import { PLATFORM_METRICS } from "../../experiment/metrics/platform.ts";
import { RULE_METRICS } from "../../experiment/metrics/rule.ts";
import type { Result } from "../../experiment/result/result.ts";
import type { RunData } from "../read/run-data.ts";
import type { Html } from "./html.ts";
import { estimate, type Place, paragraph, type Row, section, table } from "./pieces.ts";

/** Must rules are there when a restart has bent them. */
export function rulesSection({ result: { rules }, inputs }: RunData, place: Place): Html | undefined {
  const told = toldMetrics(RULE_METRICS, "page");
  const rows = rules
    .map((rule, i) => ({ ...rule, must: inputs.rules[i].must }))
    .filter(({ must, metrics }) => !must || metrics.rule_violation_mean !== undefined)
    .map(
      ({ name, must, metrics }): Row => [
        name,
        must === undefined ? "not stored" : must ? "must" : "should",
        ...told.map(({ name: metric, tell, unit }) => {
          const value = metrics[metric];
          return value && estimate(tell(value, unit));
        }),
      ],
    );
  if (rows.length === 0) return undefined;
  return section(
    place,
    "rules",
    "Placement rules",
    paragraph("How much of the time instances run where a placement rule does not want them."),
    table(
      "Placement rules that are broken at times",
      [
        { title: "rule" },
        { title: "strength" },
        ...told.map(({ label: title }) => ({ title, isNumber: true })),
      ],
      rows,
    ),
  );
}

/** What never happened is left out. */
export function platformSection({ platform }: Result, place: Place): Html | undefined {
  const rows = toldMetrics(PLATFORM_METRICS, "page").flatMap(({ name, label, tell, unit }): Row[] => {
    const value = platform[name];
    return value !== undefined && value.estimate > 0 ? [[label, estimate(tell(value, unit))]] : [];
  });
  if (rows.length === 0) return undefined;
  return section(
    place,
    "activity",
    "The platform in a year",
    table("What happens in a year", [{ title: "what" }, { title: "times a year", isNumber: true }], rows),
  );
}
