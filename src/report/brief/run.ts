/** The answer of one run: how services fare, the risks, what to look into, and how sure that is. */
import type { RunManifest } from "../../experiment/result/manifest.ts";
import type { Result } from "../../experiment/result/result.ts";
import type { Risk } from "../../experiment/result/risks.ts";
import { formatDayMinute } from "../../format/day-time.ts";
import { formatCount, formatDuration } from "../../format/format.ts";
import { nameList } from "../../format/name-list.ts";
import { money, PLAIN, rough, TIME } from "../../format/rough.ts";
import { formatSpan } from "../../format/span.ts";
import { YEAR } from "../../text/units.ts";
import { type Brief, type Cell, paragraphOf, type Sentence, type Table, tableOf } from "./brief.ts";
import {
  availabilityTable,
  isInDoubt,
  objectiveSentences,
  servicesToTell,
  verdictCell,
  yearTable,
} from "./services.ts";
import { surenessSentences } from "./sureness.ts";

/** How many of each are told. */
export const ONE_SCREEN = { services: 4, risks: 4, fates: 2, outages: 10 };

export function runBrief(result: Result, most = ONE_SCREEN): Brief {
  const { run } = result;
  const services = servicesToTell(result, most.services);
  const notes = [
    ...interruption(run),
    ...services.flatMap(objectiveSentences),
    ...fateSentences(run, most.fates),
    ...leftOut(result.services.length - services.length, "services"),
  ];
  if (run.happened !== undefined) return scriptBrief({ ...result, services }, notes, most.outages);
  const warnings = run.warnings
    .filter(
      (text) => !result.services.some((one) => !services.includes(one) && text.startsWith(`${one.name}: `)),
    )
    .map((text): Sentence => ({ text, tone: "warn" }));
  return [
    ...availabilityTable(services),
    ...yearTable(services),
    ...risksTable(result, most.risks),
    ...paragraphOf([...notes, ...warnings, ...surenessSentences(result, services)]),
  ];
}

export function risksTable({ risks, run }: Result, most = Infinity): Table[] {
  const scale = money(run.cost?.currency ?? "");
  return tableOf("Risks, the worst first", risks.slice(0, most), [
    ["worst risks", ({ cause }) => cause],
    ["once in", onceIn],
    ["lasts", ({ duration_s }) => rough(duration_s, TIME)],
    ["takes down", ({ services }) => takenDown(services.split("|"))],
    [
      "costs a year",
      ({ cost_per_year: cost, downtime_s_per_year: downtime }) =>
        cost > 0 ? rough(cost, scale) : rough(downtime, TIME),
    ],
  ]);
}

function onceIn({ per_year: rate }: Risk): string {
  if (rate > 1.05) return rough(YEAR / rate, TIME);
  return rate < 1e-6 ? "> 1,000,000 y" : `${rough(Number((1 / rate).toPrecision(2)), PLAIN)} y`;
}

/** Characters up to which all are named. */
const NAMES_UP_TO = 32;

function takenDown(services: readonly string[]): string {
  const all = nameList(services, Infinity);
  return all.length <= NAMES_UP_TO || services.length === 1
    ? all
    : `${services[0]} + ${services.length - 1} more`;
}

export function fateSentences({ shared_fates: fates }: RunManifest, most = Infinity): Sentence[] {
  const more = fates.length > most ? ` And ${fates.length - most} more: quorate validate.` : "";
  return fates.slice(0, most).map((text, i) => ({ text: i === most - 1 ? text + more : text, tone: "warn" }));
}

export function interruption({ interrupted, replications: { finished, asked } }: RunManifest): Sentence[] {
  return interrupted
    ? [
        {
          text: `Interrupted: ${formatCount(finished)} of ${formatCount(asked)} replications finished.`,
          tone: "warn",
        },
      ]
    : [];
}

export function leftOut(count: number, what: string): Sentence[] {
  return count > 0 ? [{ text: `Further ${what}, not shown here: ${count}.` }] : [];
}

export const SCRIPT_ALONE = "Nothing fails but by the script: this is what happens, not how often.";

/** What happened, and no rate. */
function scriptBrief({ run, services }: Result, notes: readonly Sentence[], most: number): Brief {
  const { happened = [] } = run;
  const span = formatSpan(run.horizon_s - run.warm_up_s);
  return [
    ...tableOf("What the script does to each service", services, [
      ["service", ({ name }) => name],
      [`down in these ${span}`.replace("these 1 ", "this "), downtimeOfScript],
      [
        "outages",
        ({ metrics, observed }) => rough((metrics.outages_per_year.estimate * observed) / YEAR, PLAIN),
      ],
      ["objective", verdictCell],
    ]),
    ...tableOf("What happened in the first replication", happened.slice(0, most), [
      ["first replication", ({ start_s }) => formatDayMinute(start_s)],
      ["down", ({ service }) => service],
      ["for", ({ duration_s, censored }) => `${formatDuration(duration_s)}${censored ? ", to the end" : ""}`],
    ]),
    ...paragraphOf([
      ...notes,
      ...(happened.length > most ? [{ text: "Later outages are in outages.arrow." }] : []),
      { text: SCRIPT_ALONE },
    ]),
  ];
}

/** The mean of the replications, in which recoveries take unlike long; with what ranges leave open. */
export function downtimeOfScript(service: Result["services"][number]): Cell {
  const { estimate, lower, upper } = service.metrics.downtime_per_year;
  const [mean, ...ends] = [estimate, lower, upper].map((value) =>
    formatDuration((value * service.observed) / YEAR),
  );
  return { estimate: estimate === 0 ? "never" : mean, interval: isInDoubt(service) ? ends.join(" … ") : "" };
}
