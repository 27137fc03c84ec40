import { SITE_WIDE_ERROR_FACTORS } from "../../../src/catalog/plausible-ranges.ts";

/** The 90 % ranges of the site factors before any log is seen. */
export const SITE_PRIOR = {
  rates: [1 / SITE_WIDE_ERROR_FACTORS.rates, SITE_WIDE_ERROR_FACTORS.rates],
  times: [1 / SITE_WIDE_ERROR_FACTORS.times, SITE_WIDE_ERROR_FACTORS.times],
};
