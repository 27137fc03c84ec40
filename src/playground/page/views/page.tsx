/**
 * Renders the live playground page: selectors at the top, a pane for each simulation, and time controls at
 * the bottom.
 */

import { useComputed, useSignal } from "@preact/signals";
import { servicesDownText } from "../../../report/narrative/status.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { HeaderWarning, ScenarioTitle, ServiceTiles } from "../../services.tsx";
import { hasEdits } from "../state/choices.ts";
import { clock, session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { ScenarioEditor } from "./changes.tsx";
import { comparisonLabelOf, SimulationSelectors } from "./choosers.tsx";
import { PlaybackFooter } from "./dock.tsx";
import { Headline, ServiceEstimate } from "./estimates.tsx";
import { EventLog } from "./event-log.tsx";
import { LiveTopology } from "./live-topology.tsx";

export function PlaygroundPage() {
  const sites = session.sites.value;
  const isChanging = useSignal(false);
  return (
    <>
      <header>
        <ScenarioTitle plan={sites[0].plan} />
        <SimulationSelectors />
        <button
          type="button"
          aria-expanded={isChanging.value}
          onClick={() => {
            isChanging.value = !isChanging.value;
          }}
        >
          Edit scenario
        </button>
        {hasEdits(session.choices.value) && <b class="edited">edited</b>}
        <Problem />
        <HeaderWarning text={session.choices.value.opening.warning} />
        {session.comparisonWarnings.value.map((warning) => (
          <HeaderWarning key={warning} text={warning} />
        ))}
      </header>
      <main class={sites.length > 1 ? "two" : undefined} aria-busy={session.isBusy.value}>
        {isChanging.value && <ScenarioEditor />}
        {sites.map((site) => (
          <Pane key={site} site={site} />
        ))}
      </main>
      <PlaybackFooter />
    </>
  );
}

function Problem() {
  const { problem } = session;
  if (problem.value === "") return null;
  return (
    <div class="problem" role="alert">
      <pre>{problem.value}</pre>
      <button
        type="button"
        onClick={() => {
          problem.value = "";
        }}
      >
        Dismiss
      </button>
    </div>
  );
}

function Pane({ site }: { readonly site: DisplayedSimulation }) {
  const pointed = useSignal<number | undefined>(undefined);
  const { plan } = site;
  const moment = site.moment.value;
  const down = servicesDownText(plan, moment);
  const live = {
    since: (service: number) => <Since site={site} service={service} />,
    degraded: site.degraded.value,
    answer: (service: number) => <ServiceEstimate site={site} service={service} />,
    pointed: pointed.value,
    point: (service: number | undefined) => {
      pointed.value = service;
    },
  };
  return (
    <section class="pane" aria-label={comparisonLabelOf(site)}>
      {session.sites.value.length > 1 && <h2>{comparisonLabelOf(site)}</h2>}
      <ServiceTiles plan={plan} moment={moment} live={live} />
      <Headline site={site} />
      <p class="unseen" role="status">
        {comparisonLabelOf(site)}: {down === "" ? "all services are up" : `services down: ${down}`}
        {live.degraded.length > 0 && `; degraded: ${live.degraded.join(", ")}`}
      </p>
      <LiveTopology site={site} pointed={pointed.value} />
      <EventLog site={site} />
    </section>
  );
}

function Since({ site, service }: { readonly site: DisplayedSimulation; readonly service: number }) {
  const { name } = site.plan.model.services[service];
  const text = useComputed(() => {
    const time = clock.time.value;
    const outage = site.recorded.value.narrative.outages.findLast(
      ({ part, from }) => part === name && from <= time,
    );
    return outage === undefined || time - outage.from < 1 ? "" : formatDuration(time - outage.from);
  });
  return <span>{text}</span>;
}
