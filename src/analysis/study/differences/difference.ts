/** Defines the rows of differences.arrow. */
import type { RowOf } from "../../../tables/table.ts";
import type { DIFFERENCES_TABLE } from "../../../tables/tables.ts";

/** The difference in one service metric: its value in `variant` minus its value in the design `than`. */
export type Difference = RowOf<typeof DIFFERENCES_TABLE>;

/** The value of the column `service` in differences that concern the whole site. */
export const ALL_SERVICES = "all services";
