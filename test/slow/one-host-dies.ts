/**
 * One host of several dies with an instance on it; nothing else ever fails, and there is room for everything. All
 * clocks are the platform's own.
 */
import type { Model } from "../../src/model/model.ts";
import { modelOf, type Part } from "../behaviour/timelines/story.ts";

/** Age at which the host dies; it happens once before the horizon. */
const LIFE = "1000h";
const HORIZON = "1900h";

/** So long that recovery elsewhere comes first. */
export const FOR_GOOD = "900h";

/** Large enough for everything. */
export const LARGE = { cpu: 128, memory: "512GiB" };

interface Dying {
  readonly platform: string;
  readonly recovery: string;
  /** The repair of the host. */
  readonly repair: string;
  /** The last host, which is the primary where there is one, dies in place of the first. */
  readonly isLast?: boolean;
  readonly instances?: Part;
  /** How many hosts stay. */
  readonly others?: number;
  readonly cluster?: Part;
  readonly services: Part;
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
}: Dying): Model {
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
