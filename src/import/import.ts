/** From the files that people have to an estate. */
import { Simulation } from "../engine/simulation.ts";
import { MOST } from "../scenario/compile/limits.ts";
import { compile, parseScenario, ScenarioError } from "../scenario/index.ts";
import { MB } from "../scenario/load/read-file.ts";
import { SCENARIO_MAX } from "../scenario/readable.ts";
import { UsageError } from "../usage-error.ts";
import { type Cluster, many, sum } from "./inventory.ts";
import { fillGaps } from "./join/gaps.ts";
import { joinNodes } from "./join/nodes.ts";
import { joinPlaces } from "./join/places.ts";
import { readFiles } from "./read-files.ts";
import { ESTATE_FILE, type Estate, writeEstate } from "./write/estate.ts";
import { EASINGS } from "./write/limits.ts";

const IN_PARTS = "split the inventory and import each part separately";

/** An estate that is valid. The same files give the same text, in any order. UsageError for what is wrong with them. */
export async function importEstate(files: readonly string[], isAnonymous = false): Promise<Estate> {
  const { inventory, titles } = await readFiles(files);
  joinNodes(inventory);
  joinPlaces(inventory);
  fillGaps(inventory);
  if (inventory.clusters.length === 0) {
    const what =
      inventory.places.length > 0 ? "the files contain only host locations" : "the files list no hosts";
    throw new UsageError(`${files[0]}: ${what}; add a hypervisor export or a list of Kubernetes nodes`);
  }
  checkSize(inventory.clusters);
  for (;;) {
    const estate = writeEstate(inventory, titles, isAnonymous);
    if (Buffer.byteLength(estate.text) > SCENARIO_MAX)
      throw new UsageError(
        `${ESTATE_FILE} would exceed the ${SCENARIO_MAX / MB} MB limit for a scenario file; ${IN_PARTS}`,
      );
    const tight = withoutRoom(estate).filter(({ eased }) => eased < EASINGS.length - 1);
    if (tight.length === 0) return estate;
    for (const cluster of tight) cluster.eased++;
  }
}

function checkSize(clusters: readonly Cluster[]): void {
  const sizes = [
    [clusters.length, MOST.clusters, "cluster"],
    [sum(clusters, ({ hosts }) => hosts.length), MOST.hosts, "host"],
    [sum(clusters, ({ vms }) => vms.length), MOST.instances, "running VM"],
  ] as const;
  for (const [count, limit, word] of sizes)
    if (count > limit)
      throw new UsageError(
        `the files list ${many(count, word)}, but a scenario may have at most ${limit.toLocaleString("en-US")}; ${IN_PARTS}`,
      );
}

/** Where the engine finds no host for some of what runs in the files: it packs otherwise than years of use have. */
function withoutRoom({ text, clusters }: Estate): Cluster[] {
  try {
    const model = compile(parseScenario(text, ESTATE_FILE));
    const { hostOf } = new Simulation(model).context.state;
    return clusters.filter((_, i) => model.clusters[i].instances.some((instance) => hostOf[instance] < 0));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [{ path, message }] = error.problems;
    const hint = message.includes("are reserved")
      ? "; check that the files list all hosts of the cluster"
      : "";
    throw new UsageError(
      `the imported inventory cannot be simulated: ${path && `${path}: `}${message}${hint}`,
    );
  }
}
