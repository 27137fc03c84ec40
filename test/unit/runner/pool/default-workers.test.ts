/** The file formats follow cgroups(7), proc_pid_mountinfo(5) and the kernel's cgroup-v2.rst. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { defaultWorkerCount } from "../../../../src/runner/pool/default-workers.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const UNIFIED = "31 25 0:27 / /sys/fs/cgroup rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate\n";
const legacy = (top: string, folder: string, controllers: string): string =>
  `40 31 0:35 ${top} /sys/fs/cgroup/${folder} ro,nosuid - cgroup cgroup rw,${controllers}\n`;

/** Returns the default on 16 cores. `files` are named relative to /sys/fs/cgroup. */
function workersWith(mounts: string, groups: string, files: Record<string, string>): number {
  const all = [
    ["proc/self/mountinfo", `25 1 8:1 / / rw - ext4 /dev/sda1 rw\n${mounts}`],
    ["proc/self/cgroup", groups],
    ...Object.entries(files).map(([name, text]) => [`sys/fs/cgroup/${name}`, `${text}\n`]),
  ];
  for (const [name, text] of all) {
    mkdirSync(dirname(inFolder(name)), { recursive: true });
    writeFileSync(inFolder(name), text);
  }
  return defaultWorkerCount(16, inFolder());
}

test("a system without control groups uses every core", () => {
  expect(defaultWorkerCount(16, inFolder())).toBe(16);
});

test.each([
  ["300000 100000", 3],
  ["250000 100000", 3],
  ["5000 100000", 1],
  ["100000 25000", 4],
  ["6400000 100000", 16],
  ["max 100000", 16],
  ["0 0", 16],
  ["", 16],
])("cpu.max of %j allows %i workers", (limit, workers) => {
  expect(workersWith(UNIFIED, "0::/\n", { "cpu.max": limit })).toBe(workers);
});

test("the smallest quota among a group and its ancestors applies, and a sibling's does not", () => {
  const files = {
    "pods/cpu.max": "800000 100000",
    "pods/a:1/cpu.max": "500000 100000",
    "pods/a:1/main/cpu.max": "max 100000",
    "pods/b/cpu.max": "100000 100000",
  };
  expect(workersWith(UNIFIED, "0::/pods/a:1/main\n", files)).toBe(5);
});

test("version 1 is read from the cpu controller, also beside a unified hierarchy", () => {
  const mounts = UNIFIED + legacy("/", "cpuset", "cpuset") + legacy("/", "cpu,cpuacct", "cpu,cpuacct");
  const files = {
    "cpu,cpuacct/cpu.cfs_quota_us": "-1",
    "cpu,cpuacct/cpu.cfs_period_us": "100000",
    "cpu,cpuacct/job/cpu.cfs_quota_us": "100000",
    "cpu,cpuacct/job/cpu.cfs_period_us": "50000",
  };
  expect(workersWith(mounts, "5:cpuset:/other\n4:cpu,cpuacct:/job\n0::/\n", files)).toBe(2);
});

test("a container that mounts only its own group finds the groups below it", () => {
  const files = { "cpu/step/cpu.cfs_quota_us": "600000", "cpu/step/cpu.cfs_period_us": "100000" };
  expect(workersWith(legacy("/box/my\\040job", "cpu", "cpu"), "3:cpu:/box/my job/step\n", files)).toBe(6);
});

test.each([
  [2 ** 27, 1],
  [2 ** 30, 4],
  [2 ** 33, 16],
  ["max", 16],
])("a parent's memory.max of %s allows %i workers", (limit, workers) => {
  expect(workersWith(UNIFIED, "0::/pod/app\n", { "pod/memory.max": limit })).toBe(workers);
});

test.each([
  [2 ** 31, 9],
  ["9223372036854771712", 16],
])("a memory limit of %s in cgroup v1 allows %i workers", (limit, workers) => {
  const files = { "memory/memory.limit_in_bytes": limit };
  expect(workersWith(legacy("/", "memory", "memory"), "4:memory:/\n", files)).toBe(workers);
});

test.each([
  [2 ** 30, "max", 4],
  [2 ** 30, 2 ** 31, 4],
  [2 ** 31, 2 ** 30, 4],
  ["max", "max", 16],
])("memory.high of %s with memory.max of %s allows %i workers", (high, max, workers) => {
  expect(workersWith(UNIFIED, "0::/\n", { "memory.high": `${high}`, "memory.max": `${max}` })).toBe(workers);
});
