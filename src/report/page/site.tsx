/** The picture of the site. */
import { renderToString } from "preact-render-to-string";
import { engineNotice } from "../../results/provenance.ts";
import type { RunPage } from "../read/run-data.ts";
import { fateSentences } from "../site/fates.ts";
import { Picture } from "../site/picture.tsx";
import { untriedOf } from "../site/still.ts";
import { drawn, type Html, html } from "./html.ts";
import { folded, note, type Place, paragraph, section } from "./pieces.ts";

export function siteSection({ still, result }: RunPage, place: Place): Html {
  if (still === undefined) {
    const why = "The site cannot be drawn, because the installed engine refuses a setting of this scenario.";
    return section(place, "site", "The site", paragraph(`${why} quorate validate scenario.yaml names it.`));
  }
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
    engineNotice(result.run) !== undefined &&
      note("This picture comes from the installed engine, not from the one that made the run."),
    sentences.length > 0 && folded("What shares its fate, in words", html`<ul>${sentences}</ul>`),
  );
}
