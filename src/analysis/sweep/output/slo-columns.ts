/**
 * Defines the columns of the sweep table that describe each SLO of a service. They are omitted if every SLO
 * is a plain target for long-run availability.
 */
import type { SloWithVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { roundOffFloatNoise } from "../../../runner/manifest.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import type { CellValue } from "../../../storage/write-rows.ts";
import { intervalBoundColumns } from "../../../tables/schemas/columns.ts";
import type { ColumnDefinition } from "../../../tables/table.ts";
import { isLongRunAvailabilitySlo } from "../../study/design-summary.ts";
import type { SweepDesignResult } from "../simulation/design-accumulator.ts";

const ESTIMATES = {
  value: "Estimate of the quantity that the SLO limits.",
  window_breach: "Probability that a window exceeds the SLO's error budget.",
  year_breach: "Probability that at least one window of a year exceeds the SLO's error budget.",
};

/**
 * Returns the name of the column that holds the text of the SLO at `index`. The SLO's other columns add a
 * suffix to this name.
 */
export function sloColumnName(index: number): string {
  return `slo_${index + 1}`;
}

/** Returns the number of SLOs for which the table has columns. */
export function sloCount(designs: readonly SweepDesignResult[]): number {
  const lists = designs.flatMap(({ services }) => services.map(({ thresholds }) => thresholds));
  return lists.every((slos) => slos.every(isLongRunAvailabilitySlo))
    ? 0
    : lists.reduce((most, { length }) => Math.max(most, length), 0);
}

export function sloColumns(count: number): ColumnDefinition[] {
  return Array.from({ length: count }, (_, index): ColumnDefinition[] => {
    const slo = sloColumnName(index);
    const text = (name: string, description: string): ColumnDefinition => ({
      name,
      type: "name",
      dictionary: name,
      nullable: true,
      description,
    });
    const share = { type: "float64", unit: "1", nullable: true } as const;
    return [
      text(slo, `Text of the service's SLO number ${index + 1}; null if it has fewer.`),
      text(
        `${slo}_measure`,
        "What the SLO limits, as a share: downtime, degraded (time), or breached windows or years.",
      ),
      { name: `${slo}_limit`, ...share, description: "The largest share that meets the SLO." },
      ...Object.entries(ESTIMATES).flatMap(([suffix, description]) => [
        { name: `${slo}_${suffix}`, ...share, description },
        ...intervalBoundColumns(`${slo}_${suffix}_`, "its confidence interval").map((bound) => ({
          ...bound,
          unit: "1",
        })),
      ]),
      text(`${slo}_verdict`, "Verdict on this SLO: met, missed or undecided."),
    ];
  }).flat();
}

/**
 * Returns the column names and values of one service's cells for `count` SLOs. The cells of an SLO that the
 * service lacks are null.
 */
export function sloCells(count: number, thresholds: readonly SloWithVerdict[]): [string, CellValue][] {
  return Array.from({ length: count }, (_, index): [string, CellValue][] => {
    const slo = sloColumnName(index);
    const threshold: SloWithVerdict | undefined = thresholds[index];
    const { reached, estimates } = threshold ?? {};
    return [
      [slo, threshold?.words ?? null],
      [`${slo}_measure`, threshold?.measure ?? null],
      [`${slo}_limit`, threshold === undefined ? null : roundOffFloatNoise(threshold.limit)],
      ...intervalCells(`${slo}_value`, reached && complementInterval(reached)),
      ...intervalCells(`${slo}_window_breach`, estimates?.windowBreach),
      ...intervalCells(`${slo}_year_breach`, estimates?.yearBreach),
      [`${slo}_verdict`, threshold?.verdict ?? null],
    ];
  }).flat();
}

/** Returns the cells of an estimate and of the bounds of its confidence interval. */
export function intervalCells(column: string, value: Interval | undefined): [string, CellValue][] {
  return [
    [column, value?.estimate ?? null],
    [`${column}_lower`, value?.lower ?? null],
    [`${column}_upper`, value?.upper ?? null],
  ];
}
