/** Recognizes the rows of an RVTools export that belong to no VM or host. */
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { RvtoolsCheckContext } from "./rvtools-checks.ts";
import type { RowOfVm } from "./rvtools-joins.ts";
import { isTotalsRow, RVTOOLS_SHEETS } from "./rvtools-sheets.ts";
import { isPoweredOn } from "./rvtools-vms.ts";

const NAMES_MAX = 3;

/**
 * Adds notes about the `unmatched` rows, which belong to no VM in vInfo, and about vNIC and vPort rows whose
 * host is not in the export.
 */
export function reportUnmatchedRows(
  inventory: Inventory,
  { clusters, hostIn, rowsOf }: RvtoolsCheckContext,
  unmatched: Iterable<RowOfVm>,
): void {
  const ofVms = [...unmatched].filter(
    (row) => row.text("name") && !isTotalsRow(row, "power", "host", "cluster"),
  );
  const ofHosts = [...rowsOf(RVTOOLS_SHEETS.vNIC), ...rowsOf(RVTOOLS_SHEETS.vPort)].filter(
    (row) => !hostIn(row),
  );
  const distinct = (names: readonly (string | undefined)[]): string[] => [
    ...new Set(names.flatMap((name) => name ?? [])),
  ];
  const note = (noun: string, names: readonly (string | undefined)[]): void =>
    addNote(
      inventory,
      "unmatched-rows",
      distinct(names).map((name) => ({ name })),
      { noun },
    );
  note(
    "VM",
    ofVms.map((row) => row.text("name")),
  );
  note(
    "host",
    ofHosts.map((row) => row.text("host")),
  );
  // An unmatched row of a running VM means that vInfo lacks the VM, or lists it under another name. Either
  // way, a drain of the VM's host must move more than the model shows.
  for (const [host, rows] of groupByKey(ofVms.filter(isPoweredOn), hostIn))
    for (const { name, hosts, facts } of clusters) {
      const own = host
        ? rows.filter(() => hosts.includes(host))
        : rows.filter((row) => (row.text("cluster") ?? name) === name);
      if (own.length === 0) continue;
      const names = formatAbridgedNameList(
        distinct(own.map((row) => row.text("name"))).map(sanitizeForDisplay),
        NAMES_MAX,
        " and ",
      );
      facts.doubts.push({
        check: "inventory",
        text: `Other sheets have rows for ${names}, but vInfo has no VM with that name or ID.`,
        hosts: host && [host],
      });
    }
}
