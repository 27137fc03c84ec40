/**
 * Recovers structured fields that the stored tables record only as phrases in a text column. The phrases
 * below are therefore part of the storage format. After rewording one, keep the old phrase here too, so that
 * existing results still load with all their fields.
 */
import type { Interval, IntervalQualifier } from "../statistics/interval.ts";

/**
 * For each interval qualifier, in alphabetical order, the phrases that indicate it in the stored column
 * `method`.
 */
const QUALIFIER_PHRASES: readonly (readonly [IntervalQualifier, ...phrases: string[]])[] = [
  ["approximate", "; approximate, widened to cover the unforced years"],
  ["censored", "longest seen, cut off by the horizon"],
  ["exact", "exact, because nothing is random"],
  ["lasting effect", "; widened for a lasting effect"],
  ["later years", "; widened for later years"],
  ["pooled", "; mean of the identical services"],
  ["rule of three", "none seen: one-sided bound", "; few events: upper bound as for none"],
  ["unforced years", "; counted in the unforced years"],
  ["unseen failures", "; widened for unseen failures"],
  ["unvarying", "all observations equal"],
];

/**
 * The phrase in the column `method` for a share that was the same in all replications. It indicates the
 * qualifier "unvarying", unless the share is 0.
 */
const CONSTANT_SHARE = "all alike: bound for a share";

const RETURN_PERIOD = /; one as long comes (?:about once in ([\d,.]+)|less than once in 1 M) years/;

/**
 * Recovers a confidence interval's qualifiers and return period from the text of its stored `method` column.
 */
export function parseStoredIntervalMethod(
  method: string,
  estimate?: number,
): Pick<Interval, "qualifiers" | "returnPeriod"> {
  const qualifiers = QUALIFIER_PHRASES.filter(([, ...phrases]) =>
    phrases.some((phrase) => method.includes(phrase)),
  ).map(([qualifier]) => qualifier);
  if (method.includes(CONSTANT_SHARE) && estimate !== 0) qualifiers.push("unvarying");
  const period = RETURN_PERIOD.exec(method);
  return {
    ...(qualifiers.length > 0 && { qualifiers }),
    ...(period && { returnPeriod: period[1] ? Number(period[1].replaceAll(",", "")) : Infinity }),
  };
}

/**
 * The kind of target that an SLO sets: long-run availability, a recovery objective (RTO or RPO), or anything
 * else.
 */
export type StoredSloKind = "long run" | "recovery" | "other";

/** Returns the kind of the SLO that a sweep stores as `words`, such as "99.9%" or "RTO 4 h". */
export function kindOfStoredSlo(words: string, measure: string): StoredSloKind {
  if (/^R[TP]O /.test(words)) return "recovery";
  return measure === "downtime" && words.endsWith("%") ? "long run" : "other";
}

/**
 * Splits a value of the column `loss` of recoveries.arrow, such as "link-a + link-b", into component names.
 */
export function splitStoredLostComponents(loss: string): string[] {
  return loss.split(" + ");
}
