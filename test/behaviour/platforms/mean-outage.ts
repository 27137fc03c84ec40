/**
 * The mean time an instance is down when its host dies, from many deaths, against the sum of the means of the clocks: as
 * deaths do not depend on each other, the mean of so many outages differs from it by chance only.
 */
import { expect } from "vitest";
import { simulate } from "../../support/simulate.ts";
import { alike, vms } from "../timelines/story.ts";

const YEARS = 60;
/** Chance of a larger deviation: 1 in 15,000. */
const LARGEST_Z = 4;

interface OneInstance {
  readonly platform: string;
  /** The platform's default unless given. */
  readonly recovery?: string;
  /** How long people take. */
  readonly operator?: string;
  /** How long a dead host takes to be back. */
  readonly repair: string;
  /** Sum of the mean clocks up to the guest's start, which takes 60 s, s. */
  readonly expected: number;
}

/**
 * One instance on three hosts that die every 20 days. A fourth host never dies; it has the highest number, so that it is
 * the primary where there is one, and stands for the management plane where that is needed.
 */
export function expectMeanOutage({ platform, recovery, operator, repair, expected }: OneInstance): void {
  const scenario = {
    horizon: "1y",
    clusters: {
      prod: {
        platform,
        hosts: alike(
          { cpu: 16, memory: "64GiB" },
          {
            a: { count: 3, failures: { from: "none", crash: { mtbf: "20d", repair } } },
            z: { failures: "none" },
          },
        ),
        instances: { vm: vms(1, { in: "a" }) },
        management: "management-plane",
        // A store on the hosts pauses for a while, or waits for one of them.
        ...(platform === "nutanix" && { storage: "shared" }),
        rebalancing: "none",
        ...(recovery && { recovery }),
      },
    },
    services: { vm: { needs: "prod/vm" }, "management-plane": { needs: "z" } },
  };
  const policies = { recovery: { operator } };
  const { outages } = simulate(JSON.stringify(scenario), YEARS, operator ? { policies } : {});
  let count = 0;
  let sum = 0;
  let squares = 0;
  for (let row = 0; row < outages.duration_s.length; row++) {
    if (outages.censored[row] === 1) continue;
    const duration = outages.duration_s[row];
    count++;
    sum += duration;
    squares += duration * duration;
  }
  const mean = sum / count;
  const deviation = Math.sqrt((squares - count * mean * mean) / (count - 1));
  const z = (mean - expected) / (deviation / Math.sqrt(count));
  expect(count).toBeGreaterThan(500);
  expect(Math.abs(z), `mean ${mean} s of ${count}, expected ${expected} s`).toBeLessThan(LARGEST_Z);
}
