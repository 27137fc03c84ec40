/** What is going on, in words: the state now, what is more fragile than it was, the failure at hand line by line, earlier ones. */
import { useComputed } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { unbroken } from "../../../report/document/document.ts";
import { foldedLines } from "../../../report/narrative/event-text.ts";
import { type Chapter, downtimeText, headingOf } from "../../../report/narrative/story.ts";
import { repairsOf, troublesAt } from "../../../report/narrative/troubles.ts";
import { countUpTo } from "../../../report/timeline/film.ts";
import { fateSentences, worseThan } from "../../../report/topology/fates.ts";
import { counted } from "../../../report/topology/names.ts";
import { formatDayMinute, formatDayTime } from "../../../text/format/day-time.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { grouped } from "../../../text/format/grouped.ts";
import { KEYS_TOLD } from "../keys.ts";
import { clock, session } from "../state/session.ts";
import type { Site } from "../state/site.ts";
import { Acts } from "./acts.tsx";
import { nameOf } from "./choosers.tsx";

const EARLIER_MAX = 10;
const LINES_MAX = 80;
const WORSE_MAX = 2;

interface Of {
  readonly site: Site;
}

export function Account({ site }: Of) {
  const { opening, history, changes, text } = session.choices.value;
  const index = session.sites.value.indexOf(site);
  const chapter = clock.chapters.value[index];
  const isAsRun =
    index === 0 &&
    history === opening.history &&
    text === opening.written.text &&
    Object.keys(changes).length === 0;
  return (
    <section class="account" aria-label={`Event log of ${nameOf(site)}`}>
      <div tabIndex={0}>
        <Acts site={site} />
        <Now site={site} />
        <Next site={site} />
        <Worse site={site} />
        {isAsRun && opening.why !== undefined && <p class="quiet">{opening.why}</p>}
      </div>
      <div tabIndex={0}>
        {chapter !== undefined && <Told key={chapter} chapter={chapter} site={site} />}
        <Earlier site={site} atHand={chapter} />
        <p class="quiet keys">{KEYS_TOLD}</p>
      </div>
    </section>
  );
}

function Now({ site }: Of) {
  const { plan } = site;
  const { story } = site.recorded.value;
  const time = story.events[site.told.value - 1]?.time ?? -1;
  const repairs = useMemo(
    () =>
      repairsOf(
        plan,
        story.faults.filter(({ from, to }) => from <= time && time < to),
      ),
    [story, time],
  );
  const troubles = [...repairs, ...troublesAt(plan, site.moment.value)];
  return (
    <div class="now">
      <h2>Current state</h2>
      <ul>
        {troubles.length === 0 && (
          <li>
            All components are up. To inject a failure, select a component in the topology, such as a rack or
            a host.
          </li>
        )}
        {troubles.map(({ what, who }) => (
          <li key={what + who}>
            <span class="quiet">{what}:</span> {who}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Worse({ site }: Of) {
  const sentences = fateSentences(site.plan, worseThan(site.firstFates.value, site.fates.value));
  if (sentences.length === 0) return null;
  return (
    <p class="worse">
      <b>The blast radius has grown since the start.</b>{" "}
      {sentences.slice(0, WORSE_MAX).map(({ text }) => `${unbroken(text)} `)}
      {sentences.length > WORSE_MAX && "The letters in the topology show the rest."}
    </p>
  );
}

/** The chapters of a site, and how many of them have begun. */
function useChapters({ recorded }: Site): [readonly Chapter[], number] {
  const begun = useComputed(() =>
    countUpTo(recorded.value.story.chapters, clock.time.value, ({ start }) => start),
  );
  return [recorded.value.story.chapters, begun.value];
}

function Next({ site }: Of) {
  const [chapters, begun] = useChapters(site);
  const next = chapters[begun];
  if (next === undefined) return null;
  return (
    <button type="button" class="main" onClick={() => clock.watch(next.start)}>
      Play the next failure
    </button>
  );
}

function Told({ site, chapter }: Of & { readonly chapter: Chapter }) {
  const { start, events, outages } = chapter;
  const count = useComputed(() =>
    countUpTo(events, Math.min(clock.time.value, site.recorded.value.until), ({ time }) => time),
  ).value;
  const lines = useMemo(() => foldedLines(events.slice(0, count), start), [count]);
  const isOver = count === events.length && outages.every(({ to }) => to < Infinity);
  const article = useRef<HTMLElement>(null);
  // The newest line stays in sight. Not by scrollIntoView, which on a phone would take the picture away.
  useEffect(() => {
    const [own, panel] = [article.current!, article.current!.parentElement!];
    const observer = new ResizeObserver(() => panel.scrollTo({ top: own.offsetHeight - panel.clientHeight }));
    for (const element of [own, panel]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <article ref={article}>
      <h2>{headingOf(chapter)}</h2>
      <p class="quiet">
        {count === 0 && "Starts at "}
        {formatDayTime(start)}
      </p>
      {lines.length > LINES_MAX && (
        <p class="quiet">{counted(lines.length - LINES_MAX, "earlier line")} omitted</p>
      )}
      <ol class="lines">
        {grouped(lines.slice(-LINES_MAX), ({ time }) =>
          formatDuration(Math.round(10 * (time - start)) / 10),
        ).map(([offset, own]) => (
          <li key={offset}>
            <span class="quiet">+{offset}</span>
            <div>
              {own.map(({ text, tone }) => (
                <p key={text} class={tone}>
                  {text}
                </p>
              ))}
            </div>
          </li>
        ))}
      </ol>
      {isOver && (
        <p class={outages.length > 0 ? "outcome bad" : "outcome good"}>{downtimeText(outages, Infinity)}</p>
      )}
    </article>
  );
}

function Earlier({ site, atHand }: Of & { readonly atHand: Chapter | undefined }) {
  const [chapters, begun] = useChapters(site);
  const earlier = chapters
    .slice(Math.max(0, begun - EARLIER_MAX), begun)
    .filter((one) => one !== atHand)
    .reverse();
  if (earlier.length === 0) return null;
  return (
    <>
      <h2>Other recent failures</h2>
      <ol class="lines">
        {earlier.map((chapter) => (
          <li key={chapter}>
            <button type="button" class="link" onClick={() => clock.watch(chapter.start)}>
              {formatDayMinute(chapter.start)}
            </button>
            <div>
              <p>{headingOf(chapter)}</p>
              <p class={chapter.outages.length > 0 ? "bad" : "quiet"}>
                {downtimeText(chapter.outages, site.recorded.value.until)}
              </p>
            </div>
          </li>
        ))}
      </ol>
    </>
  );
}
