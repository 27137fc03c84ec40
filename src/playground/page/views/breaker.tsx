/** A part that was chosen: what would follow if it failed now, and the means to make it. */
import { signal } from "@preact/signals";
import type { Deed } from "../../../analysis/live/acts.ts";
import { conditionOf } from "../../../model/moment.ts";
import { guestsOf } from "../../../report/topology/host.tsx";
import { CONDITION_WORDS } from "../../../report/topology/part.tsx";
import { formatDuration } from "../../../text/format/format.ts";
import { DAY, parseUnit } from "../../../text/units.ts";
import { clock, session } from "../state/session.ts";
import type { Site } from "../state/site.ts";
import { nameOf } from "./choosers.tsx";
import { Dialog, useAnswer } from "./dialog.tsx";

/** As it was typed last; empty: until it is mended. */
const howLong = signal("4h");
const USUAL = ["10m", "4h", "1d", ""];

/** How far is looked beyond the repair, and at most, s. */
const AFTERWARDS = DAY;
const FURTHEST = 8 * DAY;

interface BreakerProps {
  readonly site: Site;
  readonly part: number;
  readonly choose: (part: number | undefined) => void;
}

export function Breaker({ site, part, choose }: BreakerProps) {
  const { plan } = site;
  const { model, parts, names, fullNames } = plan;
  const condition = conditionOf(site.moment.value, part);
  const holding = session.holding(fullNames[part]);
  const isOver = clock.time.value + 1 > clock.horizon.value;
  const canBeEmptied =
    part < parts.firstInstance &&
    condition === "up" &&
    model.clusters[model.hosts[part].cluster].instances.length > 0;
  const near = partsAt(site, part);
  return (
    <Dialog title={names[part]} onClose={() => choose(undefined)}>
      <p class="quiet">
        {describe(site, part)}. State: {CONDITION_WORDS[condition] || "up"}.
      </p>
      {isOver ? (
        <p>The timeline ends here. Go back in time to inject a failure.</p>
      ) : holding === undefined ? (
        <Failing part={fullNames[part]} canBeEmptied={canBeEmptied} />
      ) : (
        <p class="buttons">
          <button type="submit" class="main" onClick={() => session.mend(holding)}>
            Repair
          </button>
        </p>
      )}
      {near.length > 0 && <h3>Related components</h3>}
      <p class="buttons">
        {near.map((one) => (
          <button
            key={one}
            type="button"
            onClick={({ currentTarget }) => {
              currentTarget.form?.querySelector<HTMLElement>(".main")?.focus();
              choose(one);
            }}
          >
            {one < parts.firstInstance && "host "}
            {names[one]}
          </button>
        ))}
      </p>
    </Dialog>
  );
}

function describe({ plan: { model, parts, names }, moment }: Site, part: number): string {
  if (part >= parts.firstDomain) return `Failure domain (${model.domains[part - parts.firstDomain].level})`;
  if (part >= parts.firstInstance) return `Instance on ${names[moment.value.hosts[part]]}`;
  const { name, platform } = model.clusters[model.hosts[part].cluster];
  return `Host in cluster ${name} (${platform})`;
}

/** What is too small to be pressed in the picture: what is on a host and in it; the hosts that an instance is on, and is. */
function partsAt({ plan, moment: { value: moment } }: Site, part: number): number[] {
  const { firstInstance, firstDomain } = plan.parts;
  if (part >= firstDomain) return [];
  if (part >= firstInstance)
    return [moment.hosts[part], plan.hostIn[part - firstInstance]].filter((host) => host >= 0);
  return [
    ...guestsOf({ plan, moment })[part],
    ...plan.ownDomains[part].map((domain) => firstDomain + domain),
  ];
}

/** The deed, or what is wrong with the time. */
function deedOf(part: string, text: string): Deed | string {
  if (text.trim() === "") return { verb: "fail", part };
  const parsed = parseUnit(text, "duration");
  if ("problem" in parsed) return parsed.problem;
  const lasts = Math.round(1000 * Math.min(parsed.value, clock.horizon.value));
  return lasts > 0 ? { verb: "fail", part, lasts } : "Enter a duration of at least 1ms, such as 10m or 4h.";
}

function Failing({ part, canBeEmptied }: { readonly part: string; readonly canBeEmptied: boolean }) {
  const deed = deedOf(part, howLong.value);
  const isWrong = typeof deed === "string";
  return (
    <>
      <h3>Failure duration</h3>
      <p class="buttons">
        {USUAL.map((text) => (
          <button
            key={text}
            type="button"
            aria-pressed={text === howLong.value}
            onClick={() => {
              howLong.value = text;
            }}
          >
            {text || "until repaired"}
          </button>
        ))}
        <input
          type="text"
          size={5}
          aria-label="Failure duration"
          aria-invalid={isWrong}
          value={howLong.value}
          onInput={({ currentTarget }) => {
            howLong.value = currentTarget.value;
          }}
        />
      </p>
      <h3>
        Impact if it fails now <small>(assuming no other new failures)</small>
      </h3>
      <div class="forecast" aria-live="polite">
        {isWrong ? (
          <p class="bad">{deed}</p>
        ) : (
          session.sites.value.map((site) => <Forecast key={site} site={site} deed={deed} />)
        )}
      </div>
      <p class="buttons">
        <button
          type="submit"
          class="main"
          disabled={isWrong}
          onClick={() => isWrong || session.do(deed, true)}
        >
          Inject failure
        </button>
        <button type="submit" disabled={isWrong} onClick={() => isWrong || session.do(deed, false)}>
          Inject and stay paused
        </button>
        {canBeEmptied && (
          <button type="submit" onClick={() => session.do({ verb: "maintain", part }, true)}>
            Start maintenance
          </button>
        )}
      </p>
    </>
  );
}

function Forecast({ site, deed }: { readonly site: Site; readonly deed: Deed }) {
  const { model, fullNames } = site.plan;
  const within = Math.min(FURTHEST, model.horizon - clock.time.peek(), (deed.lasts ?? 0) / 1000 + AFTERWARDS);
  const [outcome] =
    useAnswer(() => site.thread.lookAhead(clock.time.peek(), [deed], within), JSON.stringify(deed)) ?? [];
  const nothing = fullNames.includes(deed.part)
    ? `No additional downtime within ${formatDuration(within)}.`
    : "This configuration does not have the component.";
  return (
    <ul>
      {session.sites.value.length > 1 && (
        <li>
          <b>{nameOf(site)}</b>
        </li>
      )}
      {outcome === undefined && <li class="quiet">Simulating …</li>}
      {outcome?.length === 0 && <li class="good">{nothing}</li>}
      {outcome?.map(({ service, down, lasts }) => (
        <li key={service} class="bad">
          {model.services[service].name} down for {lasts && "more than "}
          {formatDuration(down)}
        </li>
      ))}
    </ul>
  );
}
