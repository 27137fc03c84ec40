/** The picture of a site at a moment: places as boxes, what hosts need as bars, hosts with their instances. picture.css lays it out. */

import { nameList } from "../../format/name-list.ts";
import { isInService } from "../../model/moment.ts";
import type { Bar } from "./bars.ts";
import type { Box } from "./boxes.ts";
import { type Guests, guestsOf, Host } from "./host.tsx";
import { counted } from "./names.ts";
import { Part, type View } from "./part.tsx";
import { isFoldable, type SitePlan } from "./plan.ts";

export function Picture({ view }: { readonly view: View }) {
  const { plan, live } = view;
  return (
    <div class={`picture ${plan.scale}${live?.needed ? " pointed" : ""}`}>
      <Inside view={view} guests={guestsOf(view)} box={plan.site} />
      <Legend plan={plan} />
    </div>
  );
}

interface BoxProps {
  readonly view: View;
  readonly guests: Guests;
  readonly box: Box;
}

function Inside({ view, guests, box }: BoxProps) {
  const bars = (all: readonly Bar[]) => all.map((bar) => <Bars key={bar} view={view} box={box} bar={bar} />);
  const loose = box.bars.filter(({ hosts }) => hosts.length === 0);
  return (
    <>
      {bars(box.bars.filter(({ isBelow }) => !isBelow))}
      {box.boxes.length > 0 && (
        <div class="boxes">
          {box.boxes.map((inner) => (
            <Place key={inner} view={view} guests={guests} box={inner} />
          ))}
        </div>
      )}
      {box.hosts.length > 0 && (
        <div class="hosts">
          {box.hosts.map((host) => (
            <Host key={host} view={view} guests={guests} host={host} />
          ))}
        </div>
      )}
      {bars(box.bars.filter(({ isBelow, hosts }) => isBelow && hosts.length > 0).reverse())}
      {loose.length > 0 && <div class="loose">{bars(loose)}</div>}
    </>
  );
}

function Place({ view, guests, box }: BoxProps) {
  const { plan, moment, live } = view;
  const part = plan.parts.firstDomain + box.domain;
  const isDark = box.domain >= 0 && !isInService(moment, part);
  const isOpen = !isFoldable(plan, box) || (live?.unfolded.has(box) ?? false);
  return (
    <div class={`box${isDark ? " dark" : ""}${isOpen ? " open" : ""}`}>
      {box.domain >= 0 ? (
        <Part view={view} part={part} kind="head">
          <Kind plan={plan} domain={box.domain} />
        </Part>
      ) : (
        <b class="bundle">
          {nameList(
            box.hosts.map((host) => plan.names[host]),
            1,
          )}
        </b>
      )}
      {isFoldable(plan, box) && <Fold view={view} guests={guests} box={box} />}
      {isOpen && <Inside view={view} guests={guests} box={box} />}
    </div>
  );
}

/** What is said of a box instead of drawing its hosts. */
function Fold({ view: { moment, live }, guests, box }: BoxProps) {
  const isOut = (part: number) => !isInService(moment, part);
  const out = box.hosts.filter(isOut).length;
  const isFelt = box.hosts.some((host) => guests[host].some(isOut));
  const looks = `fold${isFelt ? " felt" : out > 0 ? " short" : ""}`;
  const words = out > 0 ? `${out} of ${box.hosts.length} out` : counted(box.hosts.length, "host");
  if (live === undefined) return <div class={looks}>{words}</div>;
  return (
    <button
      type="button"
      tabIndex={-1}
      class={looks}
      aria-expanded={live.unfolded.has(box)}
      onClick={() => live.toggle(box)}
    >
      {words}
    </button>
  );
}

function Bars({ view, box, bar }: Omit<BoxProps, "guests"> & { readonly bar: Bar }) {
  const { plan } = view;
  const { domains, need, isRedundant, hosts } = bar;
  return (
    <div class={isRedundant ? "bars redundant" : "bars"}>
      <div>
        {domains.map((domain) => {
          const place = plan.parentOfDomain[domain];
          return (
            <Part key={domain} view={view} part={plan.parts.firstDomain + domain} kind="bar">
              <Kind plan={plan} domain={domain} />
              {place >= 0 && place !== box.domain && <small>needs {plan.model.domains[place].name}</small>}
              {hosts.length > 0 && hosts.length < box.all.length && (
                <small>
                  {hosts.length} of {box.all.length} hosts
                </small>
              )}
            </Part>
          );
        })}
      </div>
      {need < domains.length && <small>{need === 1 ? "one is" : `${need} are`} enough</small>}
    </div>
  );
}

/** Unless its name says it. */
function Kind({ plan, domain }: { readonly plan: SitePlan; readonly domain: number }) {
  const { name, level } = plan.model.domains[domain];
  return name.includes(level) ? null : <small>{level}</small>;
}

function Legend({ plan: { model, letters } }: { readonly plan: SitePlan }) {
  return (
    <p class="legend">
      {model.instances.length > 0 && (
        <>
          <span>
            <i class="cell" /> instance
          </span>
          <span>
            <i class="cell lost" /> lost
          </span>
          <span>
            <i class="cell starting" /> starts
          </span>
          <span>
            <i class="cell stalled" /> out of reach
          </span>
        </>
      )}
      {model.hosts.some(({ nestedIn }) => nestedIn !== undefined) && (
        <span>
          <i class="cell nest" /> instance that is a host
        </span>
      )}
      {model.quorums.length > 0 && (
        <span>
          <i class="cell voter" /> votes
        </span>
      )}
      {letters.length > 0 && (
        <>
          <span>
            <i class="letter">{letters[0]}</i> its loss interrupts that service
          </span>
          <span>
            <i class="letter lasts">{letters[0]}</i> still down an hour later
          </span>
        </>
      )}
    </p>
  );
}
