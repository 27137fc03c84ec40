/**
 * Exports the schema of every table that quorate writes. Worker threads import this module, so no schema may
 * load the Arrow library. Column names are snake_case with the unit as a suffix, and descriptions appear in
 * the data dictionary.
 */

import { ACTIVITY } from "./schemas/activity.ts";
import { ADVICE } from "./schemas/advice.ts";
import { BATCH_METRICS, VERDICTS } from "./schemas/batch.ts";
import { CAUSES } from "./schemas/causes.ts";
import { CHAINS } from "./schemas/chains.ts";
import { CONTINGENCIES } from "./schemas/contingencies.ts";
import { CUT_SETS } from "./schemas/cut-sets.ts";
import { DEGRADED } from "./schemas/degraded.ts";
import { DESIGNS } from "./schemas/designs.ts";
import { DIFFERENCES } from "./schemas/differences.ts";
import { IMPORTANCE } from "./schemas/importance.ts";
import { INCIDENTS } from "./schemas/incidents.ts";
import { INPUTS } from "./schemas/inputs.ts";
import { LOSSES } from "./schemas/losses.ts";
import { MATERIALS } from "./schemas/materials.ts";
import { METRICS } from "./schemas/metrics.ts";
import { MIGRATIONS } from "./schemas/migrations.ts";
import { OUTAGES } from "./schemas/outages.ts";
import { PARTS } from "./schemas/parts.ts";
import { RECOVERIES } from "./schemas/recoveries.ts";
import { REPLICATIONS } from "./schemas/replications.ts";
import { RISKS } from "./schemas/risks.ts";
import { SENSITIVITY } from "./schemas/sensitivity.ts";
import { SIZES } from "./schemas/sizes.ts";
import { TIMELINE } from "./schemas/timeline.ts";
import { UNFORCED } from "./schemas/unforced.ts";
import { VIOLATIONS } from "./schemas/violations.ts";
import { YEARS } from "./schemas/years.ts";
import type { TableDefinition } from "./table.ts";

export {
  ACTIVITY,
  ADVICE,
  BATCH_METRICS,
  CAUSES,
  CHAINS,
  CONTINGENCIES,
  CUT_SETS,
  DEGRADED,
  DESIGNS,
  DIFFERENCES,
  IMPORTANCE,
  INCIDENTS,
  INPUTS,
  LOSSES,
  METRICS,
  MIGRATIONS,
  OUTAGES,
  PARTS,
  RECOVERIES,
  REPLICATIONS,
  RISKS,
  SENSITIVITY,
  SIZES,
  TIMELINE,
  UNFORCED,
  VERDICTS,
  VIOLATIONS,
  YEARS,
};

/**
 * The tables of a results folder, in documentation order. The list omits sweep.arrow, the tables specific to
 * a batch, and the timeline of `quorate replay`.
 */
export const RESULT_TABLES: readonly TableDefinition[] = [
  METRICS,
  RISKS,
  CAUSES,
  YEARS,
  DESIGNS,
  DIFFERENCES,
  REPLICATIONS,
  INPUTS,
  ACTIVITY,
  OUTAGES,
  LOSSES,
  DEGRADED,
  UNFORCED,
  CHAINS,
  CUT_SETS,
  IMPORTANCE,
  PARTS,
  VIOLATIONS,
  INCIDENTS,
  MIGRATIONS,
  CONTINGENCIES,
  RECOVERIES,
  SENSITIVITY,
  ADVICE,
  SIZES,
  MATERIALS,
];
