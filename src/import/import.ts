/** From the files that people have to an estate. */
import { Simulation } from "../engine/simulation.ts";
import { compile, parseScenario, ScenarioError } from "../scenario/index.ts";
import { UsageError } from "../usage-error.ts";
import type { Cluster } from "./inventory.ts";
import { fillGaps } from "./join/gaps.ts";
import { joinNodes } from "./join/nodes.ts";
import { joinPlaces } from "./join/places.ts";
import { readFiles } from "./read-files.ts";
import { ESTATE_FILE, type Estate, writeEstate } from "./write/estate.ts";
import { EASINGS } from "./write/limits.ts";

/** An estate that is valid. The same files give the same text, in any order. UsageError for what is wrong with them. */
export async function importEstate(files: readonly string[], isAnonymous = false): Promise<Estate> {
  const { inventory, titles } = await readFiles(files);
  joinNodes(inventory);
  joinPlaces(inventory);
  fillGaps(inventory);
  if (inventory.clusters.length === 0) {
    const what = inventory.places.length > 0 ? "places alone are no estate" : "no host is listed";
    throw new UsageError(
      `${files[0]}: ${what}; name the export of the hypervisors, or the nodes of Kubernetes, too`,
    );
  }
  for (;;) {
    const estate = writeEstate(inventory, titles, isAnonymous);
    const tight = withoutRoom(estate).filter(({ eased }) => eased < EASINGS.length - 1);
    if (tight.length === 0) return estate;
    for (const cluster of tight) cluster.eased++;
  }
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
    throw new UsageError(
      `these files do not add up to an estate, as when hosts are missing in them: ${path}: ${message}`,
    );
  }
}
