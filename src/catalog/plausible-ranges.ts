/**
 * The plausible ranges of built-in failure rates and repair times. The weaker the evidence behind a value,
 * the wider its range. Each range is given as an error factor, as in probabilistic risk assessment. The
 * factors are themselves judgments.
 */
import type { PlausibleRange } from "./sourced-default.ts";

export const RANGE_OF_RATE_MEASURED_ELSEWHERE: PlausibleRange = {
  errorFactor: 3,
  reason:
    "measured at other sites, and such studies differ threefold (0.085 failures per machine-year at Los Alamos, 0.26 in Birke et al.)",
};

export const RANGE_OF_SURVEYED_RATE: PlausibleRange = {
  errorFactor: 4,
  reason:
    "derived from surveys and shares of incidents; change failure rates alone range from 5 to 40 % (DORA)",
};

export const RANGE_OF_EXTRAPOLATED_RATE: PlausibleRange = {
  errorFactor: 5,
  reason: "a judgment based on vendor claims or on figures for other kinds of sites",
};

export const RANGE_OF_GUESSED_RATE: PlausibleRange = {
  errorFactor: 10,
  reason: "no measurement was found, so only the order of magnitude is known",
};

export const RANGE_OF_TIME_MEASURED_ELSEWHERE: PlausibleRange = {
  errorFactor: 2,
  reason:
    "observed at other sites, and such records differ twofold (median 38 min at Los Alamos, 74 min at GitHub)",
};

export const RANGE_OF_AUTOMATIC_STEP_TIME: PlausibleRange = {
  errorFactor: 2,
  reason: "the step is automatic, but its duration depends on the hardware",
};

export const RANGE_OF_GUESSED_TIME: PlausibleRange = {
  errorFactor: 3,
  reason:
    "it depends on staff and spare parts; published median repairs range from 1 h (Los Alamos) to 8 h (Birke et al.)",
};

/**
 * The error factors of a site's two multipliers. One multiplier scales all assumed failure rates, and the
 * other all assumed times. The factors are judgments based on the spread among eleven production systems. The
 * factors observed in those systems are larger, about 13 for rates and 10 for times, partly because the
 * people who run the systems record different things.
 */
export const SITE_WIDE_ERROR_FACTORS = { rates: 10, times: 5 };
