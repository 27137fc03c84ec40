import { hasRecoveryFigures, type Result, type ServiceResult } from "../../../metrics/estimates/result.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import { type Cell, type ColumnOf, numeric, type Section, section } from "../../document/document.ts";
import type { RunData } from "../../read/run-data.ts";
import { RECOVERY_HEADING, recoveryFigures, scriptRecoveryColumns, shortDuration } from "../run/recovery.ts";
import { withCi } from "../services.ts";
import { DIFFERENCE_VERDICTS } from "./change.ts";
import { type Compared, pairsIn } from "./variant-pairs.ts";

/** One service in one variant. */
export interface VariantRow {
  readonly variant: string;
  readonly service: ServiceResult;
}

/** Returns whether the named service has data, an RTO or an RPO in any of `runs`. */
export function hasRecoveryIn(runs: readonly Result[], name: string): boolean {
  return runs.some(({ services }) =>
    services.some((service) => service.name === name && hasRecoveryFigures(service)),
  );
}

export function recoveryColumns(compared: Compared, isScript: boolean): ColumnOf<VariantRow>[] {
  if (isScript) return scriptRecoveryColumns(({ service }: VariantRow) => service);
  const [time, loss] = ["recovery time", "data loss"];
  return [
    [numeric("median", time), ({ service }) => shortDuration(service.metrics.outage_duration_median)],
    [numeric("p95", time), ({ service }) => shortDuration(service.metrics.outage_duration_p95)],
    [
      numeric(withCi("chance in a year", compared.runs[0].run), loss),
      ({ service: { name, metrics } }) =>
        metrics.chance_of_data_loss
          ? formatRareChance(metrics.chance_of_data_loss)
          : hasLossIn(compared.runs, name) && "not simulated",
    ],
    [numeric("chance vs\u00a0baseline", loss), (row) => chanceVerdict(compared, row)],
    [numeric("mean", loss), ({ service }) => shortDuration(service.metrics.data_loss_mean)],
  ];
}

function hasLossIn(runs: readonly Result[], name: string): boolean {
  return runs.some(({ services }) =>
    services.some((service) => service.name === name && service.metrics.chance_of_data_loss),
  );
}

const SHORT_VERDICTS = {
  better: "lower",
  worse: "higher",
  undecided: "unclear",
  alike: "identical",
} as const;

/** Says how the chance of losing data differs from the baseline's, if both simulate data loss. */
function chanceVerdict({ runs, differences }: Compared, { variant, service }: VariantRow): Cell | undefined {
  const change = pairsIn(differences, service.name, "chance_of_data_loss").find(
    (pair) => pair.variant === variant && pair.than === runs[0].run.scenario.name,
  );
  return change && { ...DIFFERENCE_VERDICTS[change.verdict], estimate: SHORT_VERDICTS[change.verdict] };
}

/** Charts the distributions of the named service, with one curve for each variant. */
export function comparedRecoverySection(
  data: readonly RunData[],
  name: string | undefined,
): Section | undefined {
  const curves = data.flatMap(({ result, shown }) =>
    shown
      .filter((service) => service.name === name)
      .map((service) => ({ label: result.run.scenario.name, service })),
  );
  return section(
    { id: "recovery", ...RECOVERY_HEADING, fold: "screen" },
    recoveryFigures("recovery-compared", curves, name),
  );
}
