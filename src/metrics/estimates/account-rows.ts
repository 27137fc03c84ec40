/** Lists the entries that widen the services' intervals, for the field `account` of run.json. */
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { YEAR } from "../../text/units.ts";
import type { ServiceRecords } from "../accumulators/run-accumulator.ts";
import { wideningEntriesOf } from "../definitions/service/open-entries.ts";
import type { AccountRow } from "./manifest.ts";

export function accountRowsOf({ model, services }: Pick<ServiceRecords, "model" | "services">): AccountRow[] {
  return services.flatMap((accumulator, service) =>
    wideningEntriesOf(accumulator).map(({ entry, samples, share, needed }) => {
      const { kind, measure, failures, seconds, group, length, shownBy, remedy } = entry;
      const cause = entry.cause ?? (shownBy && model.causes[shownBy[0]]);
      return {
        service: model.services[service].name,
        kind,
        measure,
        ...(cause !== undefined && { cause: causeDisplayName(cause) }),
        ...(group !== undefined && { group, failures_at_once: length }),
        ...(remedy && { prevented_by: remedy.rule }),
        samples,
        cautious_per_year_s: (YEAR * failures * seconds) / accumulator.observed,
        added_per_year_s: YEAR * share,
        replications_needed: needed,
      };
    }),
  );
}
