/** Defines the time-to-answer benchmarks. Each is the ratio of a figure of two commands, with a target. */

import { readFileSync } from "node:fs";
import { MACHINE_REPAIR } from "../machine-repair.ts";
import { site } from "../sites.ts";
import type { Baseline } from "./before.ts";
import type { Measured } from "./commands.ts";
import { type EstateLayout, fullEstate } from "./full-estate.ts";
import { cloud, rooms, twoOfThree } from "./scale-scenarios.ts";
import { estate, HA_ETCD } from "./scenarios.ts";

/** A quorate command, run by this checkout or by the earlier one. */
export interface QuorateSide {
  readonly build: "now" | "before";
  readonly command?: "compare" | "advise" | "sweep";
  /** The release of the earlier checkout. The default is 0.3.0. */
  readonly baseline?: Baseline;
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
  /** Returns what the first command has lost against the second, such as a verdict, or else undefined. */
  readonly loss?: (now: Measured, before: Measured) => string | undefined;
  readonly atMost?: number;
  readonly atLeast?: number;
  /** True if `atMost` guards against a regression, so that exceeding it by a third fails the benchmark. */
  readonly isLimit?: boolean;
}

/** Variance falls in proportion to time, so their product compares runs that stop at different precisions. */
const WORST_SERVICE = ({ precisions, seconds }: Measured): number => Math.max(...precisions) ** 2 * seconds;

const CPU_TIME = ({ cpuSeconds = Number.NaN }: Measured): number => cpuSeconds;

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

/** The factors by which a row of a study may widen an interval that matters, and raise the peak memory. */
const STUDY_GROWTH = { width: 4 / 3, memory: 1.1 };

function lossOfStudy(now: Measured, before: Measured): string | undefined {
  return now.isPrecise ? lossBesidesPrecision(now, before) : "misses its precision";
}

function lossBesidesPrecision(now: Measured, before: Measured): string | undefined {
  if (String(now.verdicts) !== String(before.verdicts)) return "changes a verdict";
  if (now.widths?.some((width, i) => width > STUDY_GROWTH.width * (before.widths?.[i] ?? 0)))
    return "widens an interval";
  return now.peakBytes > STUDY_GROWTH.memory * before.peakBytes ? "needs more memory" : undefined;
}

/** Compares the CPU time of a command with that of release 0.6.0. */
function studyRow(side: Omit<QuorateSide, "build">, atMost: number): AnswerRow {
  return {
    sides: againstBefore({ ...side, baseline: "0.6.0" }),
    figure: CPU_TIME,
    loss: lossOfStudy,
    atMost,
  };
}

const TWELVE_DESIGNS = [
  "domains.room.count=1,3",
  "clusters.prod.platform=vsphere,openstack,kubevirt",
  "clusters.prod.rebalancing=none,native",
].flatMap((parameter) => ["--set", parameter]);

const fileOf = (name: string) => (): string => readFileSync(`bench/answers/${name}.yaml`, "utf8");

type Scenario = QuorateSide["scenario"];

/** The factor by which a row of `SCALE_ROWS` may raise the peak memory for the same scenario. */
const SCALE_MEMORY_GROWTH = 1.25;

/** Compares the CPU time for `scenario` with that of release 0.7.0 for `earlier`. */
function scaleRow(scenario: Scenario, earlier: Scenario, atMost: number, ...options: string[]): AnswerRow {
  const loss = (now: Measured, before: Measured): string | undefined => {
    if (!now.isPrecise) return "misses its precision";
    const isLarger = scenario === earlier && now.peakBytes > SCALE_MEMORY_GROWTH * before.peakBytes;
    return isLarger ? "needs more memory" : undefined;
  };
  return {
    sides: [
      { build: "now", baseline: "0.7.0", scenario, options: [...options, "--no-report"] },
      { build: "before", baseline: "0.7.0", scenario: earlier, options: ["--no-report"] },
    ],
    figure: CPU_TIME,
    loss,
    atMost,
  };
}

const HOSTS_18 = (): string => twoOfThree(18, 1);
const CLOUD_12 = (): string => cloud(12);
const ROOMS_18 = (): string => rooms(1);
const REFERENCE = "scenarios/opencenter-vsphere.yaml";

/** The rows of the benchmark `scale`. */
export const SCALE_ROWS: Readonly<Record<string, AnswerRow>> = {
  "hosts-18-1": scaleRow(HOSTS_18, HOSTS_18, 1),
  "hosts-180-1": scaleRow(() => twoOfThree(180, 1), HOSTS_18, 1),
  "hosts-600-1": scaleRow(() => twoOfThree(600, 1), HOSTS_18, 1),
  "hosts-180-10": scaleRow(() => twoOfThree(180, 10), HOSTS_18, 2),
  "hosts-600-30": scaleRow(() => twoOfThree(600, 30), HOSTS_18, 4, "--precision", "15%"),
  "cloud-200": scaleRow(() => cloud(200), CLOUD_12, 1),
  "cloud-600": scaleRow(() => cloud(600), CLOUD_12, 2),
  "rooms-18": scaleRow(ROOMS_18, ROOMS_18, 0.25),
  "opencenter-vsphere": scaleRow(REFERENCE, REFERENCE, 1),
};

/** Compares the CPU time of a default run with that of release 0.8.0. It may stop at its limit. */
function estateRow(layout: EstateLayout, atMost: number): AnswerRow {
  return {
    sides: againstBefore({ baseline: "0.8.0", scenario: () => fullEstate(layout) }),
    figure: CPU_TIME,
    loss: lossBesidesPrecision,
    atMost,
  };
}

/** The rows of the benchmark `estate`. */
export const ESTATE_ROWS: Readonly<Record<string, AnswerRow>> = {
  "estate-arrays": estateRow("openshift-arrays", 0.5),
  "estate-ceph": estateRow("openshift-ceph", 0.5),
  "estate-vsphere": estateRow("vsphere-arrays", 0.7),
  "estate-480": {
    sides: againstBefore({ baseline: "0.9.0", scenario: () => fullEstate("openshift-ceph", 480) }),
    figure: CPU_TIME,
    loss: lossBesidesPrecision,
    atMost: 1,
  },
};

export const ROWS: Readonly<Record<string, AnswerRow>> = {
  ...SCALE_ROWS,
  ...ESTATE_ROWS,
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
  "twelve-designs": studyRow({ command: "sweep", scenario: fileOf("rooms"), options: TWELVE_DESIGNS }, 0.5),
  "three-rooms": studyRow(
    { scenario: fileOf("rooms"), options: ["--set", "domains.room.count=3", "-n", "30"] },
    0.55,
  ),
  "reference-cpu": studyRow({ scenario: "scenarios/opencenter-vsphere.yaml" }, 1.05),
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
