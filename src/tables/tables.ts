/**
 * Every table that quorate writes, each in a file of its own. Worker threads import this one, so none may load the Arrow
 * library. Names are snake_case with the unit as suffix; a description is one sentence for the data dictionary.
 */

import { ACTIVITY } from "./schemas/activity.ts";
import { CHAINS } from "./schemas/chains.ts";
import { CONTINGENCIES } from "./schemas/contingencies.ts";
import { CUT_SETS } from "./schemas/cut-sets.ts";
import { DIFFERENCES } from "./schemas/differences.ts";
import { IMPORTANCE } from "./schemas/importance.ts";
import { INCIDENTS } from "./schemas/incidents.ts";
import { INPUTS } from "./schemas/inputs.ts";
import { METRICS } from "./schemas/metrics.ts";
import { MIGRATIONS } from "./schemas/migrations.ts";
import { OUTAGES } from "./schemas/outages.ts";
import { PARTS } from "./schemas/parts.ts";
import { REPLICATIONS } from "./schemas/replications.ts";
import { RISKS } from "./schemas/risks.ts";
import { SENSITIVITY } from "./schemas/sensitivity.ts";
import { TIMELINE } from "./schemas/timeline.ts";
import { VIOLATIONS } from "./schemas/violations.ts";
import type { Table } from "./table.ts";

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
