/** The rows of a comparison or batch, each of which shows one service in one design. */
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import type { TableColumn } from "../../document/document.ts";
import { figuresOfService } from "../../read/design-service.ts";
import type { ServiceRow } from "../study/service-columns.ts";

export interface RunRow extends ServiceRow {
  readonly design: string;
  readonly result: Result;
  readonly service: ServiceResult;
}

export const DESIGN_COLUMN: TableColumn<Pick<RunRow, "design">> = ["design", ({ design }) => design];

export function runRowOf(result: Result, service: ServiceResult): RunRow {
  return { design: result.run.scenario.name, result, service, figures: figuresOfService(result, service) };
}

/** Returns a row for each of `runs` that has the service `name`. */
export function rowsOfService(runs: readonly Result[], name: string): RunRow[] {
  return runs.flatMap((result) =>
    result.services.filter((service) => service.name === name).map((service) => runRowOf(result, service)),
  );
}
