/**
 * Compares an instance's mean outage over many host failures with the sum of the means of the platform's
 * timers. The failures are independent, so the two may differ only by sampling error.
 */
import { expect } from "vitest";
import { simulate } from "../../support/simulate.ts";
import { vms, withDefaults } from "../timelines/scenario-builders.ts";

const YEARS = 60;
/** The largest accepted z-score. A correct simulator exceeds it with a probability of 1 in 15,000. */
const LARGEST_Z = 4;

interface MeanOutageCase {
  readonly platform: string;
  /** The recovery mode. If omitted, the platform's default applies. */
  readonly recovery?: string;
  /** The operators' response time. */
  readonly operator?: string;
  /** The repair time of a dead host. */
  readonly repair: string;
  /**
   * The expected mean outage in seconds: the sum of the timers' means, including 60 s for the guest to start.
   */
  readonly expected: number;
}

/**
 * Asserts that the mean outage of one instance equals `expected` within sampling error. The instance runs on
 * three hosts with an MTBF of 20 days each. A fourth host never fails. It has the highest number, which makes
 * it the primary on platforms that have one, and it also serves as the management plane.
 */
export function expectMeanOutage({ platform, recovery, operator, repair, expected }: MeanOutageCase): void {
  const scenario = {
    horizon: "1y",
    clusters: {
      prod: {
        platform,
        hosts: withDefaults(
          { cpu: 16, memory: "64GiB" },
          {
            a: { count: 3, failures: { from: "none", crash: { mtbf: "20d", repair } } },
            z: { failures: "none" },
          },
        ),
        instances: { vm: vms(1, { in: "a" }) },
        management: "management-plane",
        // Nutanix's default datastore on the hosts would add I/O pauses and waits for hosts, so use shared
        // storage.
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
