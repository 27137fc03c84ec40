/** The result of a run as text for a person, to fit a terminal. */
import { DOWNTIME_COST, PAID } from "../../../experiment/metrics/cost.ts";
import { toldMetrics } from "../../../experiment/metrics/metric.ts";
import { PLATFORM_METRICS } from "../../../experiment/metrics/platform.ts";
import { RULE_METRICS } from "../../../experiment/metrics/rule.ts";
import type { RunManifest } from "../../../experiment/result/manifest.ts";
import type { Result, RuleResult } from "../../../experiment/result/result.ts";
import { formatPrecision, KNOWN_WELL } from "../../../experiment/run/precision.ts";
import type { RunOutcome } from "../../../experiment/run/run.ts";
import {
  type Formatted,
  formatCount,
  formatDuration,
  formatExactPercent,
  formatMoney,
} from "../../../format/format.ts";
import { formatSpan } from "../../../format/span.ts";
import { paragraphOf } from "../../brief/brief.ts";
import { fateSentences, risksTable, runBrief } from "../../brief/run.ts";
import { shellWord } from "../../shell-word.ts";
import type { Appearance } from "../appearance.ts";
import { blocksText, briefText } from "../brief.ts";
import { nothingFinished } from "../nothing-finished.ts";
import { type Row, table } from "../table.ts";
import { wrap } from "../wrap.ts";
import { alikeSection, serviceSection } from "./service.ts";

/** `folder` is where the run went, as the person named it. */
export function runReport({ result, replaced }: RunOutcome, folder: string, look: Appearance): string {
  const { run, services, sets } = result;
  if (run.replications.finished === 0) return nothingFinished(run.scenario.title, folder, look);
  if (run.happened !== undefined) {
    const all = { services: Infinity, risks: Infinity, fates: Infinity, outages: run.happened.length };
    return `${briefText(run.scenario.title, runBrief(result, all), look)}${closing(result, replaced, folder, look)}\n`;
  }
  const sections = [heading(run, look)];
  for (const service of services) {
    const set = sets.find((one) => one.services.includes(service));
    if (set === undefined) sections.push(serviceSection(service, run, look));
    else if (set.services[0] === service) sections.push(alikeSection(set, look));
  }
  sections.push(
    blocksText([...risksTable(result), ...paragraphOf(fateSentences(run))], look),
    platformSection(result, look),
    rulesSection(result.rules, look),
    costSection(result, look),
    warnings(run, look),
    closing(result, replaced, folder, look),
  );
  return `${sections.filter((section) => section !== "").join("\n\n")}\n`;
}

function heading(run: RunManifest, { colors, width }: Appearance): string {
  const { scenario, seed, replications, confidence } = run;
  const { finished, asked } = replications;
  const observed = formatSpan(run.horizon_s - run.warm_up_s);
  const lines = [colors.bold(scenario.title)];
  if (run.interrupted) {
    lines.push(
      colors.yellow(`Interrupted: ${formatCount(finished)} of ${formatCount(asked)} replications finished.`),
    );
  }
  const count = finished === 1 ? "1 replication" : `${formatCount(finished)} replications`;
  const what = `${count} of ${observed}, seed ${seed}; intervals at ${formatExactPercent(confidence)} confidence`;
  lines.push(...wrap(what, width).map(colors.dim));
  lines.push(
    ...planned(run)
      .flatMap((text) => wrap(text, width))
      .map(colors.dim),
  );
  return lines.join("\n");
}

/** What decided the number of replications, when a precision was asked for; and why failures were left as they come. */
function planned({ method, plain_because: why }: RunManifest): string[] {
  const reasons = why === undefined ? [] : [why];
  if (method.kind === "fixed" || method.events !== undefined) return reasons;
  const { precision, pilot_replications, services, decided_by } = method;
  const asked = `±${formatExactPercent(precision)} of downtime`;
  const decides = services.length > 1 ? `; ${decided_by} needs the most` : "";
  const pilot =
    pilot_replications === 0 ? "luck alone" : `a pilot of ${formatCount(pilot_replications)} replications`;
  return [`planned for ${asked} by ${pilot}${decides}`, ...reasons];
}

/** How well all services are known, where nobody said how well they should be. */
function knownTo({ method, unknowns }: RunManifest): string[] {
  if (method.kind === "fixed" || method.events === undefined) return [];
  const { precision, services, events, maximum } = method;
  const wanted = formatPrecision(precision);
  const others = services.filter(({ reached }) => reached === null || reached > precision);
  if (others.length === 0)
    return [`Every downtime is known to ${wanted}${unknowns ? ", as far as luck goes" : ""}.`];
  const [worst, ...more] = others.toSorted((a, b) => (b.reached ?? Infinity) - (a.reached ?? Infinity));
  const known = worst.reached === null ? "never seen down" : `known to ${formatPrecision(worst.reached)}`;
  const limit =
    maximum < KNOWN_WELL.maximum
      ? `${formatCount(events / 1e6)} million events`
      : `${formatCount(maximum)} replications`;
  const rest = more.length === 0 ? "" : `, ${more.length} more not to ${wanted} either`;
  return [`${worst.service} is ${known}${rest}, as well as ${limit} tell; --precision 5% goes on.`];
}

/** What never happened is left out. */
function platformSection({ platform }: Result, look: Appearance): string {
  const rows = toldMetrics(PLATFORM_METRICS, "alone").flatMap(({ name, label, tell, unit }): Row[] => {
    const value = platform[name];
    return value !== undefined && value.estimate > 0 ? [{ label, ...tell(value, unit) }] : [];
  });
  return rows.length === 0 ? "" : `${look.colors.bold("the platform in a year")}\n${table(rows, look)}`;
}

/** Should rules, and must rules that a restart has bent: a share of the time, and if it was ever broken, more of it. */
function rulesSection(rules: readonly RuleResult[], look: Appearance): string {
  const rows = rules
    .filter(({ must, metrics }) => !must || metrics.rule_violation_mean !== undefined)
    .flatMap(({ name, metrics }): Row[] => {
      const [share, ...others] = toldMetrics(RULE_METRICS, "alone").flatMap((metric): Row[] => {
        const value = metrics[metric.name];
        return value === undefined
          ? []
          : [{ label: `  ${metric.label}`, ...metric.tell(value, metric.unit) }];
      });
      return [{ ...share, label: name }, ...(metrics.rule_violation_mean === undefined ? [] : others)];
    });
  const title = "share of the time in which a placement rule is broken";
  return rows.length === 0 ? "" : `${look.colors.bold(title)}\n${table(rows, look)}`;
}

/** The parts and their sum, then what downtime costs. */
function costSection({ run, cost: { cost_downtime_period: downtime } }: Result, look: Appearance): string {
  const { cost } = run;
  if (cost === undefined) return "";
  const { currency, items, period_s } = cost;
  const rows: Row[] = items.map(({ name, total, optional }) => ({
    label: name,
    estimate: formatMoney(total, currency),
    interval: optional ? "optional" : "",
  }));
  if (items.length > 0) rows.push({ label: PAID.cost_period.label, ...formatTotals(cost) });
  if (downtime !== undefined) {
    const { label, tell } = DOWNTIME_COST.cost_downtime_period;
    rows.push({ label, ...tell(downtime, currency) });
  }
  return `${look.colors.bold(`cost over ${formatSpan(period_s)}`)}\n${table(rows, look)}`;
}

/** What has to be paid, and what it comes to with all that is optional. */
export function formatTotals({
  total,
  total_with_optional,
  currency,
}: NonNullable<RunManifest["cost"]>): Formatted {
  const interval = total_with_optional > total ? `up to ${formatMoney(total_with_optional, currency)}` : "";
  return { estimate: formatMoney(total, currency), interval };
}

function warnings({ warnings: texts }: RunManifest, { colors, width }: Appearance): string {
  return texts
    .flatMap((text) =>
      wrap(text, width - 2).map((line, i) => `${i === 0 ? colors.yellow("!") : " "} ${line}`),
    )
    .join("\n");
}

function closing(
  { run, services }: Result,
  replaced: boolean,
  folder: string,
  { colors, width }: Appearance,
): string {
  const { timing } = run;
  const tables = Object.entries(run.tables).map(
    ([file, rows]) => `${file.replace(/\.arrow$/, "")} ${formatCount(rows)}`,
  );
  const threads = timing.workers === 1 ? "1 thread" : `${timing.workers} threads`;
  const years = timing.simulated_years;
  const texts = [
    `Tables in ${folder}${replaced ? ", in place of an earlier run" : ""} (rows: ${tables.join(", ")}).`,
    ...nextStep(services, folder),
    `${formatCount(timing.events)} events in ${formatDuration(timing.wall_s)} with ${threads}, ${formatCount(timing.events_per_s)} per second; ${years < 10 ? years.toPrecision(2) : formatCount(years)} simulated years.`,
    ...knownTo(run),
  ];
  return texts
    .flatMap((text) => wrap(text, width))
    .map((line) => colors.dim(line))
    .join("\n");
}

/** Where to look further: at the worst history of what matters most. */
export function nextStep(services: Result["services"], folder: string): string[] {
  const down = services.filter(({ metrics }) => metrics.outages_per_year.estimate > 0);
  const watched = down.find(({ thresholds }) => thresholds.length > 0) ?? down[0];
  return watched === undefined
    ? []
    : [`Next: quorate replay ${shellWord(folder)} --worst ${shellWord(watched.name)}`];
}
