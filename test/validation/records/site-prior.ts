import { SITE_FACTORS } from "../../../src/catalog/plausible-ranges.ts";

/** The 90 % ranges of the site factors before any log is seen. */
export const SITE_PRIOR = {
  rates: [1 / SITE_FACTORS.rates, SITE_FACTORS.rates],
  times: [1 / SITE_FACTORS.times, SITE_FACTORS.times],
};
