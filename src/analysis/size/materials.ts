/** The bill of materials: the hosts to buy, how full they are, and the rows of materials.arrow. */

import { sumBy } from "../../statistics/sum.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import { BILL_OF_MATERIALS_TABLE } from "../../tables/schemas/materials.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { roundUpToThreeDigits } from "./amounts.ts";
import { type ClusterToSize, findClusterInModel, type HostCountDesign } from "./design.ts";
import { machinesOf, runsVms } from "./machines.ts";
import { DEFAULT_SOCKETS_PER_HOST, type PriceSheet, yearlyHostPrice } from "./prices.ts";
import type { BillOfMaterialsHostLine, ClusterUtilization, HostRole, Sizing } from "./sizing.ts";
import {
  dataBytesByStorage,
  groupsOfVms,
  normalAndWorstBalances,
  requiredDatastoreCapacity,
  resourceBalancesOf,
} from "./usage.ts";

/**
 * Returns one line of the bill of materials for each set of identical hosts. If the scenario gives no disk
 * capacity for a host, its disks are sized for its share of the datastore and of the VMs' local disks.
 */
export function billOfMaterialsHostLines(
  design: HostCountDesign,
  sized: ClusterToSize,
  witnesses: number,
  prices: PriceSheet | undefined,
): BillOfMaterialsHostLine[] {
  const { model } = design;
  const machines = machinesOf(design, sized);
  const { holders, perHost } = requiredDatastoreCapacity(design, sized);
  // Each host needs room for an equal share of the local data, and for the largest local disk.
  const local =
    groupsOfVms(model, findClusterInModel(model, sized).instances).reduce(
      (most, { storage, disk }) => Math.max(most, storage === "local" ? disk : 0),
      dataBytesByStorage(design, sized).local / machines.filter(runsVms).length,
    ) /
    (1 - (sized.terms?.headroom ?? 0));
  const diskOf = (host: number, role: HostRole): number => {
    const stated = model.hosts[host].disk;
    // The disk capacity that the scenario gives for a host belongs to the datastore, so the space for local
    // disks is added on top.
    if (holders.includes(host))
      return (stated ?? roundUpToThreeDigits(perHost)) + roundUpToThreeDigits(local);
    return local > 0 && runsVms({ role }) ? (stated ?? roundUpToThreeDigits(local)) : 0;
  };
  const sizes = machines.map(
    ({
      host,
      role,
      cores,
      threadsPerCore = 1,
      sockets = prices?.sockets ?? DEFAULT_SOCKETS_PER_HOST,
      memory,
    }) => {
      return {
        role,
        sockets,
        cores,
        threads: cores * threadsPerCore,
        memory_bytes: memory,
        disk_bytes: Math.ceil(diskOf(host, role)),
      };
    },
  );
  const lines: Omit<BillOfMaterialsHostLine, "cost_per_year">[] = groupByKey(sizes, (size) =>
    JSON.stringify(size),
  ).map(([, same]) => ({ ...same[0], count: same.length }));
  if (witnesses > 0)
    lines.push({
      role: "witness",
      sockets: null,
      cores: null,
      threads: null,
      memory_bytes: null,
      disk_bytes: 0,
      count: witnesses,
    });
  return lines.map((line) => ({
    ...line,
    cost_per_year: prices ? line.count * yearlyHostPrice(prices, line) : null,
  }));
}

/**
 * Returns a cluster's utilization of CPU, memory and disk, in normal operation and after the worst failure.
 */
export function clusterUtilizationOf(
  design: HostCountDesign,
  sized: ClusterToSize,
  lines: readonly BillOfMaterialsHostLine[],
): ClusterUtilization {
  const balances = resourceBalancesOf(design, sized);
  const [memory, cores, threads] = (["memory", "cores", "threads"] as const).map((resource) =>
    normalAndWorstBalances(balances, resource),
  );
  const shares = (pair: readonly { need: number; left: number }[]): ClusterUtilization["cpu"] => {
    const [before, after] = pair.map(({ need, left }) => (left > 0 ? need / left : null));
    return { before, after };
  };
  const { used, needed, left = needed, holders, perHost } = requiredDatastoreCapacity(design, sized);
  const local = {
    need: dataBytesByStorage(design, sized).local,
    left: sumBy(lines, ({ count, disk_bytes }) => count * disk_bytes),
  };
  const raw = sumBy(holders, (host) => design.model.hosts[host].disk ?? perHost);
  const coresAfter = (lost: string | undefined): number =>
    balances.find((each) => each.resource === "cores" && each.lost === lost)?.left ?? 0;
  return {
    worst_failure: memory[1].lost ?? null,
    cpu: shares(cores),
    memory: shares(memory),
    disk: shares(
      used > 0
        ? [
            { need: used, left: raw },
            { need: used, left },
          ]
        : [local, local],
    ),
    vcpus_per_thread: shares(threads),
    vcpus_per_core: shares(threads.map(({ need, lost }) => ({ need, left: coresAfter(lost) }))),
  };
}

export function billOfMaterialsRows({
  today,
  designs,
}: Pick<Sizing, "today" | "designs">): Record<string, CellValue>[] {
  const empty = Object.fromEntries(BILL_OF_MATERIALS_TABLE.columns.map(({ name }) => [name, null]));
  return [today ?? [], designs].flat().flatMap(({ platform, clusters, licenses = [] }) => {
    const ofClusters = clusters.flatMap(({ name: cluster, materials = [], use, data_bytes }) => {
      const shares = (["cpu", "memory", "disk", "vcpus_per_thread", "vcpus_per_core"] as const).flatMap(
        (key) => Object.entries(use?.[key] ?? {}).map(([when, share]) => [`${key}_${when}`, share]),
      );
      return [
        ...materials.map(({ role, count, sockets, cores, threads, ...size }) => ({
          cluster,
          item: role,
          quantity: count,
          unit: "host",
          sockets_per_host: sockets,
          cores_per_host: cores,
          threads_per_host: threads,
          ...size,
          ...(runsVms({ role }) && Object.fromEntries(shares)),
        })),
        ...(data_bytes?.array
          ? [{ cluster, item: "array", quantity: data_bytes.array / 1e12, unit: "TB" }]
          : []),
      ];
    });
    const ofLicenses = licenses.map(({ per, units, cost_per_year }) => ({
      item: "license",
      quantity: units,
      unit: per,
      cost_per_year,
    }));
    return [...ofClusters, ...ofLicenses].map((row) => ({ ...empty, platform, ...row }));
  });
}
