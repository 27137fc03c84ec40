/** Defines the time-to-answer benchmarks. Each is the ratio of a figure of two commands, with a target. */

import { readFileSync } from "node:fs";
import { MACHINE_REPAIR } from "../machine-repair.ts";
import { site } from "../sites.ts";
import type { Measured } from "./commands.ts";
import { estate, HA_ETCD } from "./scenarios.ts";

/** A quorate command, run by this checkout or by the earlier one. */
export interface QuorateSide {
  readonly build: "now" | "before";
  readonly command?: "compare" | "advise";
  /** Generates the scenario, or names a file of the earlier checkout so that both builds do the same work. */
  readonly scenario: string | (() => string);
  readonly options?: readonly string[];
}

/** A model of bench/simpy, with its first argument. */
export interface SimPySide {
  readonly build: "SimPy";
  readonly model: string;
  readonly size: number;
  readonly smokeSize: number;
}

export interface AnswerRow {
  /** The commands whose figures are the numerator and the denominator of the ratio. */
  readonly sides: readonly [QuorateSide | SimPySide, QuorateSide];
  /** Returns the cost of a command. The default is its elapsed time, and then it must reach its precision. */
  readonly figure?: (measured: Measured) => number;
  readonly atMost?: number;
  readonly atLeast?: number;
  /** True if `atMost` guards against a regression, so that exceeding it by a third fails the benchmark. */
  readonly isLimit?: boolean;
}

/** Variance falls in proportion to time, so their product compares runs that stop at different precisions. */
const WORST_SERVICE = ({ precisions, seconds }: Measured): number => Math.max(...precisions) ** 2 * seconds;

function againstBefore(side: Omit<QuorateSide, "build">): AnswerRow["sides"] {
  return [
    { ...side, build: "now" },
    { ...side, build: "before" },
  ];
}

function plainAgainstSimPy(model: string, scenario: string, size: number): AnswerRow["sides"] {
  return [
    { build: "SimPy", model, size, smokeSize: 2 },
    {
      build: "now",
      scenario: () => scenario,
      options: ["--method", "plain", "--replications", `${size}`, "--metrics-only", "--no-report"],
    },
  ];
}

const fileOf = (name: string) => (): string => readFileSync(`bench/answers/${name}.yaml`, "utf8");

export const ROWS: Readonly<Record<string, AnswerRow>> = {
  metro: { sides: againstBefore({ command: "advise", scenario: fileOf("metro") }), atMost: 0.3 },
  shop: {
    sides: againstBefore({
      command: "advise",
      scenario: "scenarios/kubernetes-shop.yaml",
      options: ["--variant", "openstack"],
    }),
    atMost: 0.4,
  },
  rooms: {
    sides: againstBefore({ command: "compare", scenario: "examples/tutorial/rooms.yaml" }),
    atMost: 0.4,
  },
  "many-workloads": { sides: againstBefore({ scenario: fileOf("many-workloads") }), atMost: 0.35 },
  reference: { sides: againstBefore({ scenario: "scenarios/opencenter-vsphere.yaml" }), atMost: 1 },
  "estate-200": { sides: againstBefore({ scenario: () => estate(200) }), figure: WORST_SERVICE, atMost: 1 },
  "ha-etcd": { sides: plainAgainstSimPy("ha_etcd", HA_ETCD, 4000), atLeast: 1.3 },
  "machine-repair": { sides: plainAgainstSimPy("machine_repair", MACHINE_REPAIR, 10), atLeast: 1.3 },
  "64-clusters": {
    sides: againstBefore({
      scenario: () => site("vsphere", { clusters: 64, hosts: 64, vms: 782, days: 365 }),
      options: ["--method", "plain", "--replications", "2", "--no-report"],
    }),
    atMost: 1,
    isLimit: true,
  },
};
