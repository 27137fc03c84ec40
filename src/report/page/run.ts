/** The sections about one run, in the order in which they are read. */

import type { Result } from "../../experiment/result/result.ts";
import type { RunData, ToldRun } from "../read/run-data.ts";
import { answerSection, wordsSection } from "./answer.ts";
import { assumptionsSection } from "./assumptions.ts";
import { costSection } from "./cost.ts";
import { downtimeSection } from "./downtime.ts";
import { durationsSection } from "./durations.ts";
import { historySection } from "./history.tsx";
import { type Html, html } from "./html.ts";
import { importanceSection } from "./importance.ts";
import type { Place } from "./pieces.ts";
import { section } from "./pieces.ts";
import { platformSection, rulesSection } from "./platform.ts";
import { reproduceSection } from "./reproduce.ts";
import { servicesSection } from "./services.ts";
import { siteSection } from "./site.tsx";
import { yearsSection } from "./years.ts";

/** Of another variant than the `first` of a comparison, what is the same in both is left out where that is long. */
export function runSections({ run, commands }: ToldRun, place: Place, first?: RunData): Html {
  const hasRates = run.result.run.happened === undefined;
  return html`${answerSection(run.result, place)}
${hasRates && wordsSection(run.result, place)}
${hasRates && servicesSection(run.result, place)}
${hasRates && downtimeSection(run, place)}
${durationsSection(run, place)}
${hasRates && yearsSection(run, place)}
${hasRates && importanceSection(run, place)}
${historySection(run, place)}
${siteSection(run, place)}
${costSection(run.result, place)}
${hasRates && warningsSection(run.result, place)}
${assumptionsSection(run, place, first)}
${hasRates && rulesSection(run, place)}
${hasRates && platformSection(run.result, place)}
${reproduceSection(run, commands, place, first)}`;
}

function warningsSection({ run: { warnings } }: Result, place: Place): Html | undefined {
  if (warnings.length === 0) return undefined;
  return section(
    place,
    "warnings",
    "Before relying on this",
    html`<ul class="warnings">${warnings.map((text) => html`<li>${text}</li>`)}</ul>`,
  );
}
