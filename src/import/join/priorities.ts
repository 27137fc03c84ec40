/** Maps the priority classes of KubeVirt VMs onto the five priorities of a scenario, in the same order. */
import { INSTANCE_PRIORITIES } from "../../scenario/schema/instances.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { Inventory, InventoryCluster, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";

const MEDIUM = INSTANCE_PRIORITIES.indexOf("medium");
/**
 * The value assumed for a priority class that is missing from the exports. Most classes are above the default
 * of 0.
 */
const ASSUMED_VALUE = 1;

export function assignScenarioPriorities({ vms }: InventoryCluster, inventory: Inventory): void {
  if (!vms.some(({ priorityClass }) => priorityClass)) return;
  const classValueOf = ({ priorityClass }: Vm): number =>
    priorityClass ? (priorityClass.value ?? ASSUMED_VALUE) : 0;
  const values = [...new Set(vms.map(classValueOf))].sort((a, b) => b - a);
  // The class value 0 maps to the priority "medium", unless there are too many higher or lower values to fit
  // on one side of "medium".
  const above = values.filter((value) => value > 0).length;
  const first = Math.max(0, Math.min(MEDIUM - above, INSTANCE_PRIORITIES.length - values.length));
  const rankOf = (vm: Vm): number =>
    Math.min(first + values.indexOf(classValueOf(vm)), INSTANCE_PRIORITIES.length - 1);
  const approximated: Vm[] = [];
  for (const [rank, same] of groupByKey(vms, rankOf)) {
    const isMerged = new Set(same.map(classValueOf)).size > 1;
    for (const vm of same) {
      if (rank !== MEDIUM) vm.settings.priority = INSTANCE_PRIORITIES[rank];
      const { name, value, preempts } = vm.priorityClass ?? {};
      if (preempts === false) vm.settings.preemptionPolicy = "Never";
      if (isMerged || (name !== undefined && value === undefined)) approximated.push(vm);
    }
  }
  addNote(
    inventory,
    "priority-class",
    approximated.map(({ namespace, name }) => ({ name: `${namespace}/${name}` })),
  );
}
