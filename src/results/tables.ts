/**
 * Every table that quorate writes, each in a file of its own. Worker threads import this one, so none may load the Arrow
 * library. Names are snake_case with the unit as suffix; a description is one sentence for the data dictionary.
 */
import type { Table } from "./table.ts";
import { ACTIVITY } from "./tables/activity.ts";
import { CHAINS } from "./tables/chains.ts";
import { CONTINGENCIES } from "./tables/contingencies.ts";
import { CUT_SETS } from "./tables/cut-sets.ts";
import { DIFFERENCES } from "./tables/differences.ts";
import { IMPORTANCE } from "./tables/importance.ts";
import { INCIDENTS } from "./tables/incidents.ts";
import { INPUTS } from "./tables/inputs.ts";
import { METRICS } from "./tables/metrics.ts";
import { MIGRATIONS } from "./tables/migrations.ts";
import { OUTAGES } from "./tables/outages.ts";
import { PARTS } from "./tables/parts.ts";
import { REPLICATIONS } from "./tables/replications.ts";
import { RISKS } from "./tables/risks.ts";
import { SENSITIVITY } from "./tables/sensitivity.ts";
import { TIMELINE } from "./tables/timeline.ts";
import { VIOLATIONS } from "./tables/violations.ts";

export {
  ACTIVITY,
  CHAINS,
  CONTINGENCIES,
  CUT_SETS,
  DIFFERENCES,
  IMPORTANCE,
  INCIDENTS,
  INPUTS,
  METRICS,
  MIGRATIONS,
  OUTAGES,
  PARTS,
  REPLICATIONS,
  RISKS,
  SENSITIVITY,
  TIMELINE,
  VIOLATIONS,
};

/** All tables but that of the points of a sweep, in the order in which documentation lists them. */
export const TABLES: readonly Table[] = [
  METRICS,
  RISKS,
  DIFFERENCES,
  REPLICATIONS,
  INPUTS,
  ACTIVITY,
  OUTAGES,
  CHAINS,
  CUT_SETS,
  IMPORTANCE,
  PARTS,
  VIOLATIONS,
  INCIDENTS,
  MIGRATIONS,
  CONTINGENCIES,
  SENSITIVITY,
];
