/**
 * Renders the top of the playground: the title, and each service's state and remaining redundancy. Both the
 * prerendered page and the interactive page use these components.
 */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { isComponentServing, type SiteMoment } from "../model/moment.ts";
import { primaryOf, type TopologyLayout } from "../report/topology/topology-layout.ts";
import { formatCount, formatCountWithNoun } from "../text/format/format.ts";
import { kOfNConditionsOfService, tightestConditionOf } from "./margin.ts";

export function ScenarioTitle({ plan: { model, site } }: { readonly plan: TopologyLayout }) {
  return (
    <hgroup>
      <h1>{model.title}</h1>
      <p>
        {formatCountWithNoun(site.allHosts.length, "host")},{" "}
        {formatCountWithNoun(model.instances.length, "instance")}
      </p>
    </hgroup>
  );
}

export function HeaderWarning({ text }: { readonly text: string | undefined }) {
  return text === undefined ? null : (
    <p class="header-warning" role="note">
      {text}
    </p>
  );
}

interface ServicesProps {
  readonly plan: TopologyLayout;
  readonly moment: SiteMoment;
  readonly live?: {
    /** Returns the text shown after "down", which is the duration of the service's current outage. */
    readonly since: (service: number) => ComponentChildren;
    /** The names of the services that lack CPU or memory. */
    readonly degraded: readonly string[];
    /** Returns the estimate shown at the bottom of the service's tile. */
    readonly answer: (service: number) => ComponentChildren;
    /** The service whose dependencies are highlighted, if any. */
    readonly pointed: number | undefined;
    readonly point: (service: number | undefined) => void;
  };
}

/** The maximum number of services shown as tiles. If there are more, each omits its redundancy. */
const TILES_MAX = 4;

export function ServiceTiles({ plan, moment, live }: ServicesProps) {
  const { model, parts, letters } = plan;
  const isShort = model.services.length > TILES_MAX;
  const needs = useMemo(
    () => model.services.map((_, service) => (isShort ? [] : kOfNConditionsOfService(plan, service))),
    [plan],
  );
  return (
    <div class={isShort ? "services many" : "services"}>
      {model.services.map(({ name }, service) => {
        const isUp = isComponentServing(moment, parts.firstService + service);
        const state = !isUp ? "down" : live?.degraded.includes(name) ? "degraded" : "up";
        const isPointed = live?.pointed === service;
        const primary = primaryOf(plan, moment, service);
        return (
          <button
            key={name}
            type="button"
            class={`service ${state}`}
            title={`Highlight the dependencies of ${name}`}
            aria-pressed={isPointed}
            onClick={() => live?.point(isPointed ? undefined : service)}
          >
            <span class="state">
              <i class="letter lasts">{letters[service]}</i> <b>{name}</b>{" "}
              {primary >= 0 && <span class="primary">on {plan.names[primary]} </span>}
              <strong>{isUp ? state : <>down {live?.since(service)}</>}</strong>
            </span>
            <Margin margin={tightestConditionOf(needs[service], moment)} />
            <span class="long-run">{live?.answer(service)}</span>
          </button>
        );
      })}
    </div>
  );
}

/**
 * Draws a bar for the service's k-of-n condition that has the least redundancy left. The bar shows how many
 * components are up, and marks how many are required.
 */
function Margin({ margin }: { readonly margin: ReturnType<typeof tightestConditionOf> }) {
  if (margin === undefined) return null;
  const { have, need, parts, what } = margin;
  return (
    <span class="margin">
      <svg viewBox={`0 0 ${parts.length} 10`} preserveAspectRatio="none" aria-hidden="true">
        <rect y="2" height="6" width={parts.length} opacity="0.25" />
        <rect y="2" height="6" width={have} />
        <path d={`M${need - 0.5} 0v10`} />
      </svg>
      <span>
        {what}: {formatCount(have)} of {formatCount(parts.length)} up, {formatCount(need)} required
      </span>
    </span>
  );
}
