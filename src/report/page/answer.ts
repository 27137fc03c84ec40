/** The answer first, as the terminal has it; and in plain words. */

import type { Result, ServiceResult } from "../../experiment/result/result.ts";
import { runBrief } from "../brief/run.ts";
import { badge } from "./badge.ts";
import { briefHtml } from "./brief.ts";
import { type Html, html } from "./html.ts";
import { note, type Place, section } from "./pieces.ts";
import { furtherSentences, leadSentences, setSentences, sureness, verdictOnObjectives } from "./sentences.ts";

/** Services that are told of; the others are in the table below. */
const TOLD_MAX = 6;
const ON_A_PAGE = { services: TOLD_MAX, risks: 8, fates: 5, outages: 30 };

export function answerSection(result: Result, place: Place): Html {
  const title =
    result.run.happened === undefined ? verdictOnObjectives(result.services) : "What the script does";
  return section(place, "answer", title, briefHtml(runBrief(result, ON_A_PAGE)));
}

export function wordsSection(result: Result, place: Place): Html {
  const { services, sets, run } = result;
  const alone = services.filter((service) => !isAlike(result, service)).slice(0, TOLD_MAX);
  return section(
    place,
    "words",
    "In words",
    alone.map((service) => {
      const { objective } = service;
      const stated = objective && html` <span class="q">Objective ${badge(objective)}</span>`;
      return html`<p class="answer">${leadSentences(service, run)}${stated}</p>
<p class="further">${furtherSentences(service)}</p>
`;
    }),
    sets.map(
      (set) => html`<p class="answer">${setSentences(set)}</p>
`,
    ),
    services.length > 0 &&
      note(
        `${sureness(run)} They hold for the scenario as it is described; what is assumed in it stands further below, with its sources.`,
      ),
  );
}

/** One of many that are told of together. */
export function isAlike({ sets }: Result, service: ServiceResult): boolean {
  return sets.some(({ services }) => services.includes(service));
}
