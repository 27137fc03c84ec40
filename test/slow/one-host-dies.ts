/**
 * Builds a model in which one of several hosts fails while it runs an instance. Nothing else fails, capacity
 * is ample, and all timers have the platform's defaults.
 */
import type { Model } from "../../src/model/model.ts";
import { type Fragment, modelOf } from "../behaviour/timelines/scenario-builders.ts";

/** The age at which the host fails. It fails only once before the horizon. */
const LIFE = "1000h";
const HORIZON = "1900h";

/** A repair time so long that recovery on another host comes first. */
export const LONG_REPAIR = "900h";

/** A host size that can hold all instances of these tests. */
export const LARGE = { cpu: 128, memory: "512GiB" };

interface HostFailureSetup {
  readonly platform: string;
  readonly recovery: string;
  /** The repair time of the failed host. */
  readonly repair: string;
  /**
   * Whether the last host fails instead of the first. On platforms with a primary, the last host is the
   * primary.
   */
  readonly isLast?: boolean;
  readonly instances?: Fragment;
  /** The number of hosts that do not fail. */
  readonly others?: number;
  readonly cluster?: Fragment;
  readonly services: Fragment;
}

export function oneHostDies({
  platform,
  recovery,
  repair,
  isLast = false,
  instances,
  others: count = 3,
  cluster,
  services,
}: HostFailureSetup): Model {
  const doomed = { ...LARGE, failures: { crash: { lifetime: LIFE, repair } } };
  const others = { ...LARGE, count };
  return modelOf({
    horizon: HORIZON,
    clusters: {
      prod: {
        platform,
        recovery,
        management: "manager",
        rebalancing: "none",
        hosts: isLast ? { others, doomed } : { doomed, others },
        instances: { vm: { cpu: 1, memory: "1GiB", demand: "0%", ...instances } },
        rules: { there: { pin: "vm", to: "doomed" } },
        ...cluster,
      },
      control: { platform: "plain", hosts: { host: {} } },
    },
    services: { ...services, manager: { needs: "control" } },
  });
}
