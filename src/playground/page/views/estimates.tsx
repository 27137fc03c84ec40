/** Renders the result that `quorate run` gives for a scenario. Injected faults do not affect it. */

import { useSignal } from "@preact/signals";
import { seedOption } from "../../../analysis/interactive/export-yaml.ts";
import { type Cell, withNoBreakSpaces } from "../../../report/document/document.ts";
import { BlockViews } from "../../../report/document/html-blocks.tsx";
import type { ServiceAtAGlance } from "../../../report/views/run/glance.ts";
import { formatCount, formatCountWithNoun } from "../../../text/format/format.ts";
import { joinEstimateAndInterval } from "../../../text/format/rough.ts";
import type { LongRunEstimator } from "../state/long-run.ts";
import { session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { comparisonLabelOf } from "./choosers.tsx";
import { Dialog } from "./dialog.tsx";

function estimateOf(longRun: LongRunEstimator | undefined, name: string): ServiceAtAGlance | undefined {
  return longRun?.estimate.value?.services.find((service) => service.name === name);
}

function cellText(cell: Cell): string {
  return withNoBreakSpaces(joinEstimateAndInterval(cell));
}

/** Renders the downtime and the verdict on the tile of a service. After an edit, it adds the original. */
export function ServiceEstimate({
  site,
  service,
}: {
  readonly site: DisplayedSimulation;
  readonly service: number;
}) {
  const { longRun, plan } = site;
  const { name } = plan.model.services[service];
  const estimate = estimateOf(longRun, name);
  if (estimate === undefined) return longRun.isWorking.value ? "estimating the downtime …" : "";
  const { originalLongRun } = session;
  const isEdited = site === session.sites.value[0] && originalLongRun !== longRun;
  const original = isEdited ? estimateOf(originalLongRun, name) : undefined;
  const { downtime, verdict } = estimate;
  return (
    <>
      <span class="downtime" title="Downtime, with its 95 % confidence interval">
        downtime <b>{cellText(downtime)}</b> {longRun.estimate.value?.period}
      </span>{" "}
      {verdict && <span class={`verdict ${verdict.tone}`}>SLO {cellText(verdict)}</span>}{" "}
      {original && <span class="original">before your edits: {cellText(original.downtime)}</span>}
    </>
  );
}

/** Renders the verdict on all SLOs, and a button that opens the causes and warnings. */
export function Headline({ site }: { readonly site: DisplayedSimulation }) {
  const isOpen = useSignal(false);
  const estimate = site.longRun.estimate.value;
  const toggle = () => {
    isOpen.value = !isOpen.value;
  };
  return (
    <div class="headline">
      <p>
        {estimate && <b>{withNoBreakSpaces(estimate.headline)}</b>}{" "}
        <span class="quiet progress">
          <Progress longRun={site.longRun} />
        </span>
      </p>
      {estimate && (
        <button type="button" onClick={toggle}>
          Details{estimate.warnings > 0 && ` and ${formatCountWithNoun(estimate.warnings, "warning")}`}
        </button>
      )}
      {estimate && isOpen.value && (
        <Dialog title={`Result of ${comparisonLabelOf(site)}`} onClose={toggle}>
          <div class="result">
            <BlockViews blocks={estimate.details} level={3} />
          </div>
        </Dialog>
      )}
    </div>
  );
}

function Progress({ longRun }: { readonly longRun: LongRunEstimator }) {
  const { replications = 0 } = longRun.estimate.value ?? {};
  if (longRun.isFinal.value)
    return `${formatCount(replications)} replications, same result as quorate run${seedOption(longRun.seed)}`;
  if (!longRun.isWorking.value)
    return (
      <button type="button" onClick={() => longRun.start()}>
        Estimate the downtime (may take hours)
      </button>
    );
  return replications === 0
    ? "Running pilot simulations …"
    : `Provisional, after ${formatCount(replications)} replications …`;
}
