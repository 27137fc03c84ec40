/** Tables of metrics, labeled and formatted as their definitions specify. */
import { type Catalogue, toldMetrics } from "../../metrics/definitions/metric.ts";
import { SERVICE_METRICS } from "../../metrics/definitions/service/index.ts";
import type { ServiceEstimates } from "../../metrics/estimates/result.ts";
import type { Interval } from "../../statistics/interval.ts";
import { type Cell, type ColumnOf, numeric } from "../document/document.ts";

export interface LabeledCell {
  readonly label: string;
  readonly cell: Cell;
}

export interface HasMetrics {
  readonly metrics: Readonly<Partial<Record<string, Interval>>>;
}

/** One column for each labeled metric of the catalogue. */
export function metricColumns(catalogue: Catalogue<never>): ColumnOf<HasMetrics>[] {
  return toldMetrics(catalogue, "page").map(({ name, label, tell, unit }) => [
    numeric(label),
    ({ metrics: { [name]: value } }) => value && tell(value, unit),
  ]);
}

/** The labeled metrics that the service has. `where` selects the level of detail. */
export function serviceMetrics(service: ServiceEstimates, where: "alone" | "page"): LabeledCell[] {
  return toldMetrics(SERVICE_METRICS, where).flatMap(({ name, label, labelOf, tell, unit }) => {
    const value = service.metrics[name];
    const cell = value && tell(value, unit);
    return cell?.estimate ? { label: labelOf?.(service) ?? label, cell } : [];
  });
}

/** The two columns of a table of labeled values. */
export function labeledColumns(label: string, value: string): ColumnOf<LabeledCell>[] {
  return [
    [label, (row) => row.label],
    [numeric(value), ({ cell }) => cell],
  ];
}
