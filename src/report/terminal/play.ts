/** What the page of `quorate play` shows at first, for a person at a terminal. */
import { formatDayTime } from "../../format/day-time.ts";
import { servicesDown, troublesAt } from "../account/troubles.ts";
import { fateSentences } from "../site/fates.ts";
import { type Still, untriedOf } from "../site/still.ts";
import type { Appearance } from "./appearance.ts";
import { wrap } from "./wrap.ts";

const SENTENCES_MAX = 8;

/** What is down at a time, s, what a single loss would take along then, and the file. */
export function playReport(file: string, still: Still, time: number, { colors, width }: Appearance): string {
  const sentences = fateSentences(still.plan, still.fates);
  const marked = sentences.slice(0, SENTENCES_MAX).flatMap(({ text, lasts }) => {
    const [first, ...more] = wrap(text, width - 2);
    return [`${lasts ? colors.red("!") : colors.yellow("~")} ${first}`, ...more.map((line) => `  ${line}`)];
  });
  const said = (text: string | false) => (text ? wrap(text, width) : []);
  const troubles = troublesOf(still);
  const none =
    sentences.length === 0 && "No loss of one domain or host adds 10 s of downtime within an hour.";
  const lines = [
    ...said((time > 0 || troubles !== "") && `At ${formatDayTime(time)}: ${troubles || "all is well."}`),
    ...marked,
    ...said(sentences.length > SENTENCES_MAX && "The page shows more."),
    ...said(untriedOf(still) || none),
    ...said(`Page to play with, and to send: ${file}`).map(colors.dim),
  ];
  return `${lines.join("\n")}\n`;
}

function troublesOf({ plan, moment }: Still): string {
  const down = servicesDown(plan, moment);
  const services = down === "" ? [] : [{ what: "Services down", who: down }];
  return [...services, ...troublesAt(plan, moment)].map(({ what, who }) => `${what}: ${who}.`).join(" ");
}
