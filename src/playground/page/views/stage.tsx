/** The picture of a site, alive: parts can be chosen, boxes unfolded, and what moves is seen to. */
import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Moment } from "../../../model/moment.ts";
import type { Box } from "../../../report/topology/boxes.ts";
import { partsBehind } from "../../../report/topology/margin.ts";
import { Picture } from "../../../report/topology/picture.tsx";
import { moveFocus } from "../keys.ts";
import { clock } from "../state/session.ts";
import type { Site } from "../state/site.ts";
import { Breaker } from "./breaker.tsx";
import { nameOf } from "./choosers.tsx";

export function Stage({ site, pointed }: { readonly site: Site; readonly pointed: number | undefined }) {
  const { plan } = site;
  const [moment, unfolded] = [site.moment.value, site.unfolded.value];
  const element = useRef<HTMLElement>(null);
  const chosen = useSignal<number | undefined>(undefined);
  const needed = useMemo(
    () =>
      pointed === undefined ? undefined : new Set(partsBehind(plan, { kind: "service", index: pointed })),
    [plan, pointed],
  );
  const toggle = (box: Box) => {
    site.unfolded.value = new Set(
      unfolded.has(box) ? [...unfolded].filter((one) => one !== box) : [...unfolded, box],
    );
  };
  const choose = ({ target }: MouseEvent) => {
    // One of many alike is seldom what a finger means; the dialog of its host lists it.
    const part = (target as Element).closest<HTMLElement>("button, .rows :is(.voter, .single, .nest)")
      ?.dataset.part;
    if (part === undefined) return;
    clock.pause();
    chosen.value = Number(part);
  };
  useFlights(element, moment, plan.scale === "rows");
  return (
    <>
      <section
        class="stage"
        ref={element}
        tabIndex={0}
        aria-label={`Topology of ${nameOf(site)}. Use the arrow keys to move between components.`}
        onClick={choose}
        onKeyDown={moveFocus}
      >
        <Picture view={{ plan, moment, fates: site.fates.value, live: { unfolded, toggle, needed } }} />
      </section>
      {chosen.value !== undefined && (
        <Breaker
          site={site}
          part={chosen.value}
          choose={(part) => {
            chosen.value = part;
          }}
        />
      )}
    </>
  );
}

/** More at once would be a swarm, as would any when a second shows more than so many. */
const FLIGHTS_MAX = 40;
const RATE_MAX = 900;
const STILL = matchMedia("(prefers-reduced-motion: reduce)");

/** Instances fly to their new hosts: measured before the picture is drawn anew, and after. */
function useFlights(stage: RefObject<HTMLElement | null>, { hosts }: Moment, isWanted: boolean): void {
  const before = useRef(hosts);
  const flies = isWanted && !STILL.matches && clock.rate.peek() < RATE_MAX;
  const moved = flies ? [...hosts.keys()].filter((part) => hosts[part] !== before.current[part]) : [];
  before.current = hosts;
  const cellOf = (part: number) => stage.current?.querySelector(`.cell[data-part="${part}"]`);
  const places = () =>
    moved.length > FLIGHTS_MAX ? [] : moved.map((part) => cellOf(part)?.getBoundingClientRect());
  const starts = places();
  useLayoutEffect(() => {
    places().forEach((to, i) => {
      const from = starts[i];
      if (from === undefined || to === undefined) return;
      const frames = { translate: [`${from.x - to.x}px ${from.y - to.y}px`, "0 0"], zIndex: [2, 2] };
      cellOf(moved[i])?.animate(frames, { duration: 650, easing: "cubic-bezier(.3,0,.2,1)" });
    });
  });
}
