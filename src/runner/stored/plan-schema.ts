/** Defines the stored form of a `BranchPlan`, which branches.json and the saved pilot share. */
import { z } from "zod";

const LASTING_EFFECT = z.strictObject({
  service: z.string(),
  measure: z.enum(["downtime", "degraded", "overlaps"]),
  className: z.string().optional(),
  isInSector: z.boolean(),
  failures: z.number().positive(),
  harmfulShare: z.number().positive(),
  seconds: z.number(),
  outages: z.number(),
  unforced: z.string().optional(),
  oversampling: z.number().positive().optional(),
  isPlacement: z.literal(true).optional(),
});

/**
 * The schemas of a plan's fields, except `frequencies`. Storage formats before version 8 have only `classes`.
 */
export const SAMPLING_PLAN_FIELD_SCHEMAS = {
  classes: z.array(z.string()),
  lasting: z.array(z.string()).optional(),
  effects: z.array(LASTING_EFFECT).optional(),
};
