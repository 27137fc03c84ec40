/** Joins the rows of the other sheets of an RVTools export to the VMs in vInfo. */
import { groupByKey } from "../../text/format/grouped.ts";
import type { RowReader } from "../files/table.ts";
import { narrowCandidates } from "./narrowed.ts";
import type { SheetRowReader, VmColumn } from "./rvtools-sheets.ts";

type VmRow = SheetRowReader<"vInfo">;
export type RowOfVm = Pick<RowReader<VmColumn>, "text">;
export type VmRowsLookup<R> = (vm: VmRow) => readonly R[];

const WHERE = ["datacenter", "cluster", "host"] as const;

/**
 * Returns whether `row` and `vm` have the same VM ID and vCenter. A value that is missing from either row
 * counts as a match.
 */
function agrees(row: RowOfVm, vm: VmRow): boolean {
  return (["id", "server"] as const).every((key) => {
    const [own, other] = [row.text(key), vm.text(key)];
    return own === undefined || other === undefined || own === other;
  });
}

export class VmRowJoiner {
  /** The rows that have matched no VM so far. */
  readonly unmatched = new Set<RowOfVm>();
  readonly #byId: ReadonlyMap<string | undefined, readonly VmRow[]>;
  readonly #byName: ReadonlyMap<string | undefined, readonly VmRow[]>;

  constructor(vms: readonly VmRow[]) {
    this.#byId = new Map(groupByKey(vms, (vm) => vm.text("id")));
    this.#byName = new Map(groupByKey(vms, (vm) => vm.text("name")));
  }

  /**
   * Matches `rows` to VMs, and returns a function that looks up the rows of a VM. Rows that match no VM are
   * added to `unmatched`.
   */
  join<R extends RowOfVm>(rows: readonly R[]): VmRowsLookup<R> {
    const matches = rows.flatMap((row) => {
      const vms = this.#vmsOf(row);
      if (vms.length === 0) this.unmatched.add(row);
      return vms.map((vm) => ({ vm, row }));
    });
    const byVm = new Map(groupByKey(matches, ({ vm }) => vm));
    return (vm) => byVm.get(vm)?.map(({ row }) => row) ?? [];
  }

  /**
   * Finds the VMs that `row` may belong to, by ID or else by name. Neither is unique, for example across
   * vCenters, so the name, datacenter, cluster and host narrow the match. If several VMs remain, the row
   * belongs to all of them.
   */
  #vmsOf(row: RowOfVm): readonly VmRow[] {
    const withId = row.text("id") === undefined ? undefined : this.#byId.get(row.text("id"));
    const candidates = withId ?? this.#byName.get(row.text("name")) ?? [];
    return narrowCandidates(
      candidates.filter((vm) => agrees(row, vm)),
      (["name", ...WHERE] as const).map((key) => (vm) => vm.text(key) === row.text(key)),
    );
  }
}
