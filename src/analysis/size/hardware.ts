/**
 * Describes the hardware, licenses and cost of a design, and the failures that it survives. No part of this
 * needs Monte Carlo.
 */

import type { TranslationNote } from "../../scenario/translation/draft.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { reconciliationRows } from "./accounts.ts";
import {
  type ClusterToSize,
  clusterIndexInModel,
  findClusterInModel,
  type HostCountDesign,
  isVcenter,
} from "./design.ts";
import { runsVms, witnessCounts } from "./machines.ts";
import { billOfMaterialsHostLines, clusterUtilizationOf } from "./materials.ts";
import type { DesignWithLimitingChecks } from "./minimum.ts";
import { licensesOf, type PriceSheet } from "./prices.ts";
import { nonMigratableVms } from "./simulated-checks.ts";
import type { BillOfMaterialsHostLine, SizedDesign } from "./sizing.ts";
import { failedReplicaHostCheck, groupsColocatedByPatching } from "./totals.ts";
import { worstFailureOutcomes } from "./tried-failures.ts";
import { dataBytesByStorage, requiredDatastoreCapacity } from "./usage.ts";
import { requiredOvercommitSetting } from "./vcpu-ratio.ts";

export interface HardwareDescriptionContext {
  /** The baseline, which is today's site. */
  readonly current: HostCountDesign;
  readonly clusters: readonly ClusterToSize[];
  readonly prices: PriceSheet | undefined;
}

export function describeHardware(
  { design, limits }: DesignWithLimitingChecks,
  { current, clusters, prices }: HardwareDescriptionContext,
): Pick<
  SizedDesign,
  | "hosts"
  | "controllers"
  | "clusters"
  | "licenses"
  | "accounts"
  | "left_behind"
  | "cost_per_year"
  | "notes"
  | "patch"
> {
  const { model, resolved } = design;
  const lines = witnessCounts(model, clusters).map((witnesses, i) =>
    billOfMaterialsHostLines(design, clusters[i], witnesses, prices),
  );
  const tried = worstFailureOutcomes(model, clusters);
  const countsOf = (
    hosts: readonly BillOfMaterialsHostLine[],
  ): Pick<SizedDesign, "hosts" | "controllers"> => ({
    hosts: sumBy(hosts, ({ count }) => count),
    controllers: sumBy(hosts, (line) => (runsVms(line) ? 0 : line.count)),
  });
  const described = clusters.map((sized, i) => ({
    name: sized.name,
    ...countsOf(lines[i]),
    limit: limits.get(sized.name) ?? null,
    disk_bytes_per_host: requiredDatastoreCapacity(design, sized).perHost || null,
    materials: lines[i],
    data_bytes: dataBytesByStorage(design, sized),
    use: clusterUtilizationOf(design, sized, lines[i]),
    vcpu_limit: sized.terms && sized.terms.vcpuRatio < Infinity ? sized.terms.vcpuRatio : null,
    required_setting: requiredOvercommitSetting(resolved, sized),
    tried: tried[i],
    joined_by_patching: groupsColocatedByPatching(model, sized),
    fixed_vms:
      sized.failures === 0
        ? findClusterInModel(model, sized).instances.length
        : nonMigratableVms(model, clusterIndexInModel(model, sized)).length,
  }));
  const licenses = licensesOf(
    described.flatMap(({ materials, disk_bytes_per_host }, i) =>
      materials.map((line) => ({
        ...line,
        platform: findClusterInModel(model, clusters[i]).platform,
        isPooled: disk_bytes_per_host !== null,
      })),
    ),
    prices,
  );
  const [ofHosts, ofLicenses] = [
    sumBy(lines.flat(), (line) => line.cost_per_year),
    sumBy(licenses, (line) => line.cost_per_year),
  ];
  const isPriced = prices && licenses.every(({ cost_per_year }) => cost_per_year !== null);
  return {
    ...countsOf(lines.flat()),
    clusters: described,
    licenses,
    ...(design !== current && {
      accounts: reconciliationRows(current, design, clusters),
      left_behind: leftBehind(current, design),
    }),
    cost_per_year: isPriced ? { total: ofHosts + ofLicenses, hosts: ofHosts, licenses: ofLicenses } : null,
    notes: [
      ...(resolved.translation ?? []),
      ...notesOn(
        design,
        clusters,
        sumBy(described, ({ fixed_vms }) => fixed_vms),
      ),
    ],
    patch: { ...resolved.overrides },
  };
}

/**
 * Returns the names of today's VMs that `design` no longer has. A vCenter that is only assumed, because the
 * exports do not list it, is not included.
 */
function leftBehind({ model }: HostCountDesign, design: HostCountDesign): string[] {
  const kept = new Set(design.model.instances.map(({ name, realName = name }) => realName));
  return model.instances.flatMap(({ name, realName, group }) => {
    const isAssumedVcenter = realName === undefined && isVcenter(model, model.groups[group]);
    if (isAssumedVcenter || model.groups[group].workload || kept.has(realName ?? name)) return [];
    return [realName ?? name];
  });
}

function notesOn(
  design: HostCountDesign,
  clusters: readonly ClusterToSize[],
  fixed: number,
): TranslationNote[] {
  const { domains = {} } = design.resolved.scenario;
  return [
    fixed > 0 && `Patching may stop ${formatCountWithNoun(fixed, "VM")} that cannot migrate.`,
    ...clusters.flatMap((sized) => [
      failedReplicaHostCheck(design, sized, true) &&
        `The datastore of ${sized.name} cannot rebuild until a failed host is repaired.`,
      sized.terms?.keepsArrays === false && `The data of ${sized.name} moves to the disks of its hosts.`,
      `${sized.name}-qdevice` in domains &&
        `The witness of ${sized.name} is a QDevice, on a small machine outside the cluster.`,
      `${sized.name}-witness` in domains &&
        `The cluster ${sized.name} needs a third location for its deciding vote.`,
    ]),
  ].flatMap((text) => (typeof text === "string" ? { kind: "assumed" as const, text } : []));
}
