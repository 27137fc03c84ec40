/** The picture of the site. */
import { renderToString } from "preact-render-to-string";
import type { RunPage } from "../read/run-data.ts";
import { fateSentences } from "../site/fates.ts";
import { Picture } from "../site/picture.tsx";
import { untriedOf } from "../site/still.ts";
import { drawn, type Html, html } from "./html.ts";
import { folded, note, type Place, section } from "./pieces.ts";

export function siteSection({ still }: RunPage, place: Place): Html {
  const { plan, fates } = still;
  const sentences = fateSentences(plan, fates).map(({ text }) => html`<li>${text}</li>`);
  const key = plan.model.services.map(
    ({ name }, i) => html`<span><i class="letter">${plan.letters[i]}</i> ${name}</span> `,
  );
  return section(
    place,
    "site",
    "The site",
    drawn(renderToString(<Picture view={still} />)),
    html`<p class="legend">${key}</p>`,
    note(
      `As it is at the beginning. ${untriedOf(still)} quorate play, with the folder of this run, shows it live.`,
    ),
    sentences.length > 0 && folded("What shares its fate, in words", html`<ul>${sentences}</ul>`),
  );
}
