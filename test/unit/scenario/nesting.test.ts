/**
 * Tests nested hosts, which are instances of another cluster: their properties, and the position of each
 * error in the file.
 */
import { describe, expect, test } from "vitest";
import { fixed } from "../../../src/kernel/distributions.ts";
import { compile, parseScenario, ScenarioError } from "../../../src/scenario/index.ts";

const TEXT = `title: nested
domains:
  rack: {count: 3}
clusters:
  inner:
    platform: kubevirt
    management: control
    hosts: {node: {instances: outer/vm}}
    instances:
      pod: {count: 2, cpu: 1, memory: 1GiB, apart: host}
  outer:
    platform: vsphere
    management: none
    hosts: {esx: {count: 3, cpu: 16, memory: 64GiB, in: rack}}
    instances:
      small: {cpu: 2, memory: 4GiB}
      vm: {count: 3, cpu: 4, memory: 16GiB, start: 45s, apart: rack}
services:
  control: {quorum: {etcd: inner}}
`;

/**
 * Returns `TEXT` with `original` replaced, and the position of the « in `replacement`, which marks the
 * expected problem.
 */
function marked(original: string, replacement: string) {
  expect(TEXT.split(original)).toHaveLength(2);
  const text = TEXT.replace(original, () => replacement);
  const before = text.slice(0, text.indexOf("«")).split("\n");
  return {
    text: text.replace("«", ""),
    line: before.length,
    column: (before.at(-1) ?? "").length + 1,
  };
}

const compiled = (text: string) => compile(parseScenario(text, "n.yaml"));
const hostsOf = (text: string) => {
  const { hosts, instances } = compiled(text);
  return hosts.map((host) => ({
    ...host,
    is: host.nestedIn === undefined ? "" : instances[host.nestedIn].name,
  }));
};

test("a nested host has the size of its instance minus the platform's reservation, and no failure modes of its own", () => {
  const hosts = hostsOf(TEXT);
  expect(hosts.map(({ name, is }) => `${name}: ${is}`)).toEqual([
    "inner/node-01: outer/vm-1",
    "inner/node-02: outer/vm-2",
    "inner/node-03: outer/vm-3",
    "outer/esx-01: ",
    "outer/esx-02: ",
    "outer/esx-03: ",
  ]);
  // KubeVirt reserves one core and some memory on each node.
  const bare = hostsOf(TEXT.replace("outer/vm}", "vm, reserved: {cpu: 0, memory: 0B}}"));
  expect(bare[0]).toMatchObject({ cores: 4, memory: 16 * 1024 ** 3, boot: fixed(45) });
  expect(hosts[0].cores).toBe(3);
  expect(compiled(TEXT).processes.filter(({ name }) => name.startsWith("inner/"))).toEqual([]);
});

test("a cluster can mix nested hosts from several instance groups with physical hosts", () => {
  const groups =
    "{control: {instances: [outer/small, vm], reserved: {cpu: 0, memory: 0B}}, metal: {count: 2, cpu: 8, memory: 8GiB}}";
  const mixed = compiled(TEXT.replace("{node: {instances: outer/vm}}", groups));
  const { instances, hosts } = mixed;
  expect(
    hosts.slice(0, 6).map(({ name, nestedIn, cores }) => [name, nestedIn && instances[nestedIn].name, cores]),
  ).toEqual([
    ["inner/control-01", "outer/small-1", 2],
    ["inner/control-02", "outer/vm-1", 4],
    ["inner/control-03", "outer/vm-2", 4],
    ["inner/control-04", "outer/vm-3", 4],
    ["inner/metal-01", undefined, 7],
    ["inner/metal-02", undefined, 7],
  ]);
  const hostProcesses = mixed.processes.filter(({ owner, subject }) => owner === "host" && subject < 6);
  expect([...new Set(hostProcesses.map(({ subject }) => subject))]).toEqual([4, 5]);
});

describe("invalid nesting is rejected", () => {
  const cases: [what: string, original: string, replacement: string, message: RegExp][] = [
    ["an unknown group", "outer/vm}", "«outer/vms}", /"outer\/vms"; did you mean "outer\/vm"\?/],
    ["one of several unknown", "outer/vm}", "[outer/small, «vmm]}", /"vmm"/],
    ["a group named twice", "outer/vm}", "[vm, «vm]}", /already/],
    ["itself", "{node: {instances: outer/vm}}", "«{node: {instances: inner/pod}}", /runs on itself/],
    ["more than the instance has", "outer/vm}", "vm, cpu: «5}", /cannot be larger than the instance/],
    ["joining later", "outer/vm}", "vm, joins: «3d}", /cannot join later/],
    ["both", "outer/vm}", "vm, count: «3}", /instances/],
    ["apart over what they are in", "memory: 1GiB, apart: host", "memory: 1GiB, apart: «rack", /rack/],
    [
      "what does not fit",
      "cpu: 1, memory: 1GiB",
      "cpu: «4, memory: 1GiB",
      /4 vCPUs exceed the capacity of the largest host \(3 cores\)/,
    ],
  ];

  test.each(cases)('at its position in the case "%s"', (_what, original, replacement, message) => {
    const { text, line, column } = marked(original, replacement);
    let found: unknown;
    try {
      compiled(text);
    } catch (error) {
      found = error;
    }
    if (!(found instanceof ScenarioError)) throw new Error(`not a problem of the scenario: ${found}`);
    expect(found.message).toMatch(message);
    expect(found.problems.map((problem) => [problem.line, problem.column])).toContainEqual([line, column]);
  });

  test("if several clusters run on each other in a cycle", () => {
    const text = TEXT.replace(
      "{esx: {count: 3, cpu: 16, memory: 64GiB, in: rack}}",
      "{esx: {instances: inner/pod}}",
    );
    expect(() => compiled(text)).toThrow(/runs on itself/);
  });

  test("if one instance group provides the hosts of two clusters", () => {
    const text = TEXT.replace(
      "  outer:\n",
      "  other:\n    platform: plain\n    hosts: {node: {instances: outer/vm}}\n  outer:\n",
    );
    expect(() => compiled(text)).toThrow(/already/);
  });
});
