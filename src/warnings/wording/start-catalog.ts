/** Defines the wording of the warnings that a result may not describe the long run. See catalog.ts. */

export const START_WARNINGS = {
  "first-year": {
    description: "The replications begin new and healthy, with `initialState: new`.",
    message: () =>
      "These results describe the first year of a new, healthy site. Remove initialState to estimate the long run.",
  },
};
