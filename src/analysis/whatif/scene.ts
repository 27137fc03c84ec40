/** The state of a probe from which findings are read. */
import type { Simulation } from "../../engine/simulation.ts";
import type { PresentSite } from "./site.ts";
import type { QuestionWatch } from "./watch.ts";

export interface ProbeScene {
  readonly site: PresentSite;
  readonly simulation: Simulation;
  readonly watch: QuestionWatch;
}

/** Returns the VMs and replicas that have moved, been deleted or gone down. */
export function disturbedInstances({ simulation, watch }: ProbeScene): Set<number> {
  const { firstInstance, firstDomain } = simulation.context.parts;
  const down = [...watch.longest.keys()].filter((part) => part >= firstInstance && part < firstDomain);
  return new Set([...watch.displaced, ...down.map((part) => part - firstInstance)]);
}
