/** What is needed to get the same numbers again, and to work with the tables. */

import type { RunManifest } from "../../experiment/result/manifest.ts";
import { formatCount, formatExactPercent } from "../../format/format.ts";
import { joined } from "../../format/joined.ts";
import { formatSpan } from "../../format/span.ts";
import { FILES_FILE } from "../../results/run-folder.ts";
import { TABLES } from "../../results/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { RunData, ShellCommand } from "../read/run-data.ts";
import { type Content, type Html, html, lines } from "./html.ts";
import { folded, foldedOnScreen, type Place, paragraph, section, subheading, table } from "./pieces.ts";

/** A query for the downtime per year by service and cause. Older formats lack the column `downtime_per_year_s`. */
function downtimeQuery({ format, replications, horizon_s, warm_up_s }: RunManifest): string {
  const years = (replications.finished * (horizon_s - warm_up_s)) / YEAR;
  const weighted = format === 1 ? 'pl.col("duration_s")' : '(pl.col("weight") * pl.col("duration_s"))';
  const sum =
    format >= 3 ? 'pl.col("downtime_per_year_s").sum()' : `downtime_per_year_s=${weighted}.sum() / ${years}`;
  return `import polars as pl
outages = pl.read_ipc("outages.arrow")
outages.group_by("service", "cause").agg(${sum})`;
}

/** Of another variant than the `first`: its text, if it is another one, and nothing of how tables are opened. */
export function reproduceSection(
  run: RunData,
  commands: readonly ShellCommand[],
  place: Place,
  first?: RunData,
): Html {
  return section(
    place,
    "reproduce",
    "How to get this again",
    paragraph(
      "The same scenario, seed and version of quorate give the same tables, byte for byte. In the folder that this page is in:",
    ),
    first === undefined && filesParagraph([run]),
    commands.map(commandBlock),
    facts(run),
    scenarioTexts(run, first),
    first === undefined && tables(run, place),
  );
}

function scenarioTexts({ scenario, result }: RunData, first: RunData | undefined): Content {
  const { text } = scenario;
  const isKnown = text === first?.scenario.text;
  const files = Object.entries(scenario.files).filter(([name, own]) => own !== first?.scenario.files[name]);
  return [
    isKnown
      ? paragraph(
          `The text of the scenario is that of ${first.result.run.scenario.name}${result.run.scenario.variant === undefined ? "" : ", of which this is a variant"}.`,
        )
      : foldedOnScreen("The scenario, as it was run", pre(text)),
    files.map(([name, own]) => folded(`${name}, which it reads`, pre(own))),
  ];
}

function tables({ result }: RunData, place: Place): Content {
  return [
    subheading(place, "The tables"),
    paragraph("Beside the scenario are Arrow files, which polars, pyarrow, R and Julia open as they are:"),
    pre(downtimeQuery(result.run)),
    folded("What is in them", tablesTable(result.run.tables)),
  ];
}

function pre(text: string): Html {
  return html`<pre tabindex="0"><code>${lines(text)}</code></pre>`;
}

/** What a command that runs a scenario needs besides it; undefined when it needs nothing. */
function filesParagraph(runs: readonly RunData[]): Html | undefined {
  const names = [...new Set(runs.flatMap(({ scenario }) => Object.keys(scenario.files)))];
  if (names.length === 0) return undefined;
  return paragraph(
    `A scenario that reads files needs them where it names them, seen from its own folder: ${joined(names)}. Their texts are on this page and in ${FILES_FILE} beside the scenario.`,
  );
}

/** How to get several runs again; undefined when no command does. */
export function commandsSection(
  runs: readonly RunData[],
  commands: readonly ShellCommand[],
  place: Place,
): Html | undefined {
  if (commands.length === 0) return undefined;
  return section(
    place,
    "again",
    "How to get all of this again",
    paragraph("In the folder that this page is in:"),
    filesParagraph(runs),
    commands.map(commandBlock),
  );
}

function commandBlock({ purpose, command }: ShellCommand): Html {
  return html`<p class="command">${purpose}:</p>
<pre class="wrapped"><code>${lines(command)}</code></pre>
`;
}

function facts({ result }: RunData): Html {
  const { horizon_s: horizon, warm_up_s: warmUp } = result.run;
  const { scenario, seed, quorate, engine, confidence, replications, method, timing } = result.run;
  const rows: [string, Content][] = [
    ["quorate", `${quorate}, engine version ${engine}`],
    ["scenario", scenario.variant === undefined ? scenario.name : `${scenario.name}, a variant`],
    ["hash of the scenario (SHA-256)", html`<code class="hash">${scenario.sha256}</code>`],
    ["seed", seed],
    [
      "replications",
      `${formatCount(replications.finished)} of ${formatSpan(horizon - warmUp)}${warmUp > 0 ? `, after ${formatSpan(warmUp)} of warm-up` : ""}`,
    ],
    [
      "how many",
      method.kind === "fixed" || method.precision === undefined
        ? "as asked for"
        : `planned for ±${formatExactPercent(method.precision)} of downtime`,
    ],
    ["confidence of the intervals", formatExactPercent(confidence)],
    ["simulated events", formatCount(timing.events)],
  ];
  return html`<dl>${rows.map(
    ([term, value]) => html`<div><dt>${term}</dt><dd>${value}</dd></div>
`,
  )}</dl>`;
}

function tablesTable(written: Readonly<Record<string, number>>): Html {
  const rows = TABLES.filter(({ file }) => Object.hasOwn(written, file)).map(
    ({ file, description }): Content[] => [
      html`<code>${file}</code>`,
      formatCount(written[file]),
      description,
    ],
  );
  return table(
    "Tables of the run",
    [{ title: "file" }, { title: "rows", isNumber: true }, { title: "a row is" }],
    rows,
  );
}
