/** The import pipeline: reads inventory exports, joins them and generates the text of estate.yaml. */

import { namingDamagedFiles } from "../damaged-files.ts";
import {
  SMALL_PLACEMENT_SAMPLE_SIZE,
  sampledPlacements,
} from "../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../model/model.ts";
import { MODEL_SIZE_LIMITS } from "../scenario/compile/limits.ts";
import { compile, parseScenario, ScenarioError } from "../scenario/index.ts";
import { SCENARIO_BYTES_MAX } from "../scenario/input-files.ts";
import { diagnosticCodeOf } from "../scenario/load/problems.ts";
import { MB } from "../scenario/load/read-file.ts";
import { YAML_TOKENS_MAX_TEXT } from "../scenario/load/yaml.ts";
import { sumBy } from "../statistics/sum.ts";
import { formatCountWithNoun } from "../text/format/format.ts";
import { UsageError } from "../usage-error.ts";
import { joinExternalCephVolumes } from "./ceph/external.ts";
import { describeCephLayouts } from "./ceph/layout.ts";
import { WHATIF_IMPORT_FORMATS } from "./formats/index.ts";
import { noteUnmatchedCalls } from "./formats/observed-calls.ts";
import type { Inventory, InventoryCluster } from "./inventory.ts";
import { joinBackings } from "./join/backings.ts";
import { keepVmsOffClosedHosts } from "./join/closed-hosts.ts";
import { addCrushLocations } from "./join/crush-locations.ts";
import { joinFaultDomains } from "./join/fault-domains.ts";
import { fillMissingSizes } from "./join/gaps.ts";
import { fillMissingMemoryUse } from "./join/memory-use.ts";
import { joinKubernetesNodes, noteConflictingNodeZones } from "./join/nodes.ts";
import { assignHostLocations, noteIncompleteHostLocations } from "./join/places.ts";
import { assignScenarioPriorities } from "./join/priorities.ts";
import { joinStretchedStorage } from "./join/stretched-storage.ts";
import { joinVirtualHosts, keepCarriersOffCeph } from "./join/virtual-hosts.ts";
import { recordHostSizeLimits } from "./join/widths.ts";
import { joinWitnesses } from "./join/witnesses.ts";
import { readInventoryFiles } from "./read-files.ts";
import { ESTATE_FILE, type Estate, writeEstate } from "./write/estate.ts";
import { OVERCOMMIT_RETRY_FACTORS } from "./write/limits.ts";

const IN_PARTS = "split the inventory and import each part separately";

/**
 * Imports the inventory exports in `files` and returns the generated estate.yaml. The order of the files does
 * not affect its text. Throws a UsageError if a file is invalid.
 */
export async function importEstate(files: readonly string[], isAnonymous = false): Promise<Estate> {
  const { inventory, titles } = await readInventory(files, isAnonymous);
  for (;;) {
    const estate = writeEstate(inventory, titles, isAnonymous);
    if (Buffer.byteLength(estate.text) > SCENARIO_BYTES_MAX)
      throw new UsageError(
        `${ESTATE_FILE} would exceed the ${SCENARIO_BYTES_MAX / MB} MB limit for a scenario file; ${IN_PARTS}`,
      );
    const tight = clustersWithUnplacedVms(estate).filter(
      ({ relaxations }) => relaxations < OVERCOMMIT_RETRY_FACTORS.length - 1,
    );
    if (tight.length === 0) return estate;
    for (const cluster of tight) cluster.relaxations++;
  }
}

function checkSize(clusters: readonly InventoryCluster[]): void {
  const sizes = [
    [clusters.length, MODEL_SIZE_LIMITS.clusters, "cluster"],
    [sumBy(clusters, ({ hosts }) => hosts.length), MODEL_SIZE_LIMITS.hosts, "host"],
    [sumBy(clusters, ({ vms }) => vms.length), MODEL_SIZE_LIMITS.instances, "running VM"],
  ] as const;
  for (const [count, limit, word] of sizes)
    if (count > limit)
      throw new UsageError(
        `the files list ${formatCountWithNoun(count, word)}, but a scenario may have at most ${limit.toLocaleString("en-US")}; ${IN_PARTS}`,
      );
}

/**
 * Returns the clusters in which the simulator cannot place every running VM. This can happen because the
 * simulator packs VMs differently from the real cluster. Throws a UsageError if the generated estate.yaml
 * does not compile.
 */
function clustersWithUnplacedVms({ text, clusters }: Estate): InventoryCluster[] {
  const model = compileEstate(text);
  const placements = sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE);
  const isUnplaced = (instance: number) => placements.some((hostOf) => hostOf[instance] < 0);
  return clusters.filter(
    (_, i) => !model.clusters[i].kubernetes && model.clusters[i].instances.some(isUnplaced),
  );
}

/** Compiles the text of a generated estate.yaml. Throws a UsageError if it is not a valid scenario. */
export function compileEstate(text: string): Model {
  try {
    return compile(parseScenario(text, ESTATE_FILE));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [problem] = error.problems;
    const { path, message } = problem;
    if (diagnosticCodeOf(problem) === "too-many-tokens")
      throw new UsageError(
        `${ESTATE_FILE} would exceed the limit of ${YAML_TOKENS_MAX_TEXT} for a scenario file; ${IN_PARTS}`,
      );
    const hint =
      diagnosticCodeOf(problem) === "reservations-exceed-capacity"
        ? "; check that the files list all hosts of the cluster"
        : "";
    throw new UsageError(
      `the imported inventory cannot be simulated: ${path && `${path}: `}${message}${hint}`,
    );
  }
}

/** Reads the exports in `files`, and joins them into one inventory. */
export async function readInventory(
  files: readonly string[],
  isAnonymous: boolean,
  keepsLiveState = false,
): ReturnType<typeof readInventoryFiles> {
  const { inventory, titles } = await readInventoryFiles(
    files,
    isAnonymous,
    keepsLiveState ? WHATIF_IMPORT_FORMATS : undefined,
    keepsLiveState,
  );
  namingDamagedFiles(inventory.damagedFiles, () => joinInventory(inventory, files[0]));
  return { inventory, titles };
}

function joinInventory(inventory: Inventory, firstFile: string): void {
  const { keepsLiveState } = inventory;
  noteUnmatchedCalls(inventory);
  joinKubernetesNodes(inventory);
  joinWitnesses(inventory);
  joinVirtualHosts(inventory);
  joinBackings(inventory);
  addCrushLocations(inventory);
  const omitted = assignHostLocations(inventory);
  noteConflictingNodeZones(inventory);
  const inferred = joinFaultDomains(inventory);
  joinStretchedStorage(inventory);
  noteIncompleteHostLocations(inventory, omitted, inferred);
  describeCephLayouts(inventory);
  if (!keepsLiveState) keepCarriersOffCeph(inventory);
  joinExternalCephVolumes(inventory);
  for (const cluster of inventory.clusters) {
    if (!keepsLiveState) keepVmsOffClosedHosts(cluster);
    recordHostSizeLimits(cluster, inventory);
    assignScenarioPriorities(cluster, inventory);
  }
  fillMissingSizes(inventory);
  for (const cluster of inventory.clusters) fillMissingMemoryUse(cluster);
  if (inventory.clusters.length === 0) {
    const what =
      inventory.places.length > 0 ? "the files contain only host locations" : "the files list no hosts";
    throw new UsageError(`${firstFile}: ${what}; add a hypervisor export or a list of Kubernetes nodes`);
  }
  checkSize(inventory.clusters);
}
