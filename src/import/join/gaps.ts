/** What a scenario cannot do without and the files do not say is assumed, and that is noted. */
import { grouped } from "../../text/format/grouped.ts";
import { type Cluster, GIB, type Host, type Inventory, most, noteOn, sum } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";

/** OpenStack's m1.medium. */
const USUAL_VM = { cpu: 2, memory: 4 * GIB };
const VCPUS_PER_CORE = 4;
const CONTROLLERS = 3;

/** Afterwards every cluster has hosts, and all hosts and VMs have sizes. */
export function fillGaps(inventory: Inventory): void {
  const { clusters } = inventory;
  for (const cluster of clusters.filter(({ hosts }) => hosts.length === 0)) {
    clusters.splice(clusters.indexOf(cluster), 1);
    noteOn(
      inventory,
      "check",
      [cluster.vms, "VM"],
      (vms) => `Excluded a cluster with ${vms} because the exports list none of its hosts.`,
    );
  }
  for (const [advice, alike] of grouped(clusters, ({ sizesIn }) => sizesIn?.vms)) {
    const vms = alike.flatMap((cluster) => cluster.vms).filter(({ cpu, memory }) => !cpu || !memory);
    for (const vm of vms)
      Object.assign(vm, { cpu: vm.cpu ?? USUAL_VM.cpu, memory: vm.memory ?? USUAL_VM.memory });
    noteOn(
      inventory,
      "check",
      [vms, "VM"],
      (some) =>
        `The exports do not give the size of ${some}, so 2 vCPUs and 4 GiB are assumed.${where(advice)}`,
    );
  }
  for (const [advice, alike] of grouped(clusters, ({ sizesIn }) => sizesIn?.hosts)) {
    const hosts = alike.flatMap((cluster) => cluster.hosts).filter(({ cores, memory }) => !cores || !memory);
    const what = hosts.every(({ cores }) => cores) ? "memory" : "size";
    noteOn(
      inventory,
      "check",
      [hosts, "host"],
      (some) =>
        `The exports do not give the ${what} of ${some}, so sufficient capacity is assumed.${where(advice)}`,
    );
  }
  for (const cluster of clusters) {
    sizeHosts(cluster);
    if (cluster.platform === "openstack") addControllers(cluster, inventory);
  }
  const byHand = clusters.filter(({ platform }) => defaultsOf(platform).recovery.name === "people");
  noteOn(
    inventory,
    "assumed",
    [byHand, "cluster"],
    (some) =>
      `In ${some}, recovery from a host failure is manual. If you use Masakari or fencing, set "recovery" (see quorate platforms).`,
  );
}

function where(advice: string | undefined): string {
  return advice === undefined ? "" : ` Add ${advice}.`;
}

/** As the largest of the others; without any, as the platform's usual host, doubled until all but one of them hold the VMs. */
function sizeHosts({ hosts, vms, platform }: Cluster): void {
  const usual = defaultsOf(platform).hosts.any;
  const enough = (least = 1, ...needs: number[]) =>
    least * 2 ** Math.max(0, Math.ceil(Math.log2(Math.max(...needs) / least)));
  const others = Math.max(1, hosts.length - 1);
  const cores =
    most(hosts, (host) => host.cores) ||
    enough(
      usual.cpu,
      sum(vms, (vm) => vm.cpu) / others / VCPUS_PER_CORE,
      most(vms, (vm) => vm.cpu),
    );
  const memory =
    most(hosts, (host) => host.memory) ||
    enough(
      usual.memory,
      sum(vms, (vm) => vm.memory) / others,
      most(vms, (vm) => vm.memory),
    );
  for (const host of hosts)
    Object.assign(host, { cores: host.cores ?? cores, memory: host.memory ?? memory });
}

/** No list of OpenStack has them, and without them three hypervisors would be taken for the purpose. */
function addControllers({ hosts }: Cluster, { notes }: Inventory): void {
  const places = grouped(hosts, ({ place }) =>
    JSON.stringify([place.site, place.zone, place.room, place.row, place.rack]).toLowerCase(),
  );
  const sorted = places.toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([, [host]]) => host);
  const controllers = Array.from({ length: CONTROLLERS }, (_, i): Host => {
    const { cores, memory, place } = sorted[Math.floor((i * sorted.length) / CONTROLLERS)];
    return { name: `controller-${i + 1}`, cores, memory, place, isController: true, isAssumed: true };
  });
  hosts.push(...controllers);
  notes.push({
    kind: "assumed",
    text: () =>
      "OpenStack has three controllers in addition to its hypervisors, spread over the same locations.",
  });
}
