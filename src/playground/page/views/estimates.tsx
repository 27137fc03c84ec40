/**
 * Renders the long-run availability and downtime estimates with their confidence intervals. Injected faults
 * do not affect them.
 */
import { availabilitySloWithVerdict } from "../../../metrics/definitions/service/objective.ts";
import { undecidedVerdictLabel } from "../../../metrics/estimates/verdict-reason.ts";
import {
  flooredAvailability,
  isBelowDowntimeFloor,
  yearlyDowntimeCell,
} from "../../../report/views/floor.ts";
import { SLO_VERDICT_CELLS } from "../../../report/views/verdict.ts";
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { formatCount, formatExactPercent } from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import type { LongRunEstimator } from "../state/long-run.ts";
import { session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { comparisonLabelOf } from "./choosers.tsx";

/** Renders the availability estimate on the tile of a service. */
export function AvailabilityEstimate({
  site: { longRun },
  service,
}: {
  readonly site: DisplayedSimulation;
  readonly service: number;
}) {
  const unavailability = longRun.estimate.value?.unavailabilities[service];
  if (unavailability === undefined) return longRun.isWorking.value ? "estimating availability …" : "";
  const { estimate, interval } = flooredAvailability(complementInterval(unavailability));
  return (
    <>
      <span class="label">availability</span> <b>{estimate}</b>{" "}
      {interval && <span title="95 % confidence interval">({interval})</span>}
    </>
  );
}

/**
 * Renders each service's expected downtime for each scenario variant that the page shows. If the user has
 * edited the scenario, the original is included for comparison.
 */
export function DowntimeEstimates() {
  const sites = session.sites.value;
  const { originalLongRun } = session;
  const isChanged = originalLongRun !== undefined && originalLongRun !== sites[0].longRun;
  const designs = [
    ...(isChanged ? [{ name: "original", longRun: originalLongRun }] : []),
    ...sites.map((site) => ({
      name: sites.length > 1 ? comparisonLabelOf(site) : isChanged ? "edited" : "original",
      longRun: site.longRun,
    })),
  ];
  return (
    <section class="answers" tabIndex={0} aria-label="Expected downtime">
      <h2>
        Expected downtime per year <small>(95 % CI)</small>
      </h2>
      {sites[0].plan.model.services.map(({ name: service, objective }) => {
        const unavailabilities = designs.map(
          ({ longRun }) => longRun.estimate.value?.unavailabilities[longRun.services.indexOf(service)],
        );
        const scaleMax =
          Math.max(...unavailabilities.map((unavailability) => unavailability?.upper ?? 0)) || 1;
        return (
          <div key={service}>
            <h3>
              {service} {objective > 0 && <small>SLO {formatExactPercent(objective)}</small>}
            </h3>
            {unavailabilities.map(
              (unavailability, i) =>
                unavailability && (
                  <Downtime
                    key={designs[i].name}
                    name={designs[i].name}
                    share={unavailability}
                    scaleMax={scaleMax}
                    objective={objective}
                  />
                ),
            )}
          </div>
        );
      })}
      {designs.map(({ name, longRun }) => (
        <p key={name} class="quiet progress">
          {name}: <Progress longRun={longRun} />
        </p>
      ))}
    </section>
  );
}

interface DowntimeProps {
  readonly name: string;
  readonly share: Interval;
  /** The unavailability at the right end of the axis on which the confidence interval is drawn. */
  readonly scaleMax: number;
  readonly objective: number;
}

function Downtime({ name, share, scaleMax, objective }: DowntimeProps) {
  const { estimate, interval } = yearlyDowntimeCell(
    scaleInterval(share, YEAR),
    isBelowDowntimeFloor(objective),
  );
  const verdict = availabilitySloWithVerdict(objective, complementInterval(share))?.verdict;
  const reason = undecidedVerdictLabel(share.observations);
  return (
    <p class="downtime">
      <span>{name}</span>
      <span>
        <b>{estimate}</b> {interval && <span class="quiet">({interval})</span>}{" "}
        {verdict && (
          <span class={verdict}>
            SLO {SLO_VERDICT_CELLS[verdict].estimate}
            {verdict === "undecided" && `: ${reason}`}
          </span>
        )}
      </span>
      <i
        style={`left:${(100 * share.lower) / scaleMax}%;width:${(100 * (share.upper - share.lower)) / scaleMax}%`}
      />
    </p>
  );
}

function Progress({ longRun }: { readonly longRun: LongRunEstimator }) {
  const { replications = 0, isFinal = false } = longRun.estimate.value ?? {};
  if (isFinal) return `${formatCount(replications)} replications, same result as quorate run`;
  if (!longRun.isWorking.value)
    return (
      <button type="button" onClick={() => longRun.start()}>
        Estimate (may take hours)
      </button>
    );
  return replications === 0
    ? "running pilot simulations …"
    : `${formatCount(replications)} replications so far …`;
}
