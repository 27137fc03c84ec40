/** Warnings about risks that depend on the drawn placement: their probability and the rule that they name. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { impactsOfLosingLargestHost } from "../../../src/warnings/capacity.ts";
import { singlePointWarnings } from "../../../src/warnings/single-points/single-point-warnings.ts";
import { placementShareText } from "../../../src/warnings/wording/placement-share.ts";

const SITE = `
domains: {rack: 3}
clusters:
  c:
    platform: openstack
    management: none
    hosts: {h: {count: 12, cpu: 16, memory: 64GB, in: rack}}
    instances: {member: {count: 3, cpu: 2, memory: 8GB, apart: host}}
services: {api: {quorum: {etcd: member}}}
`;
const MEMBER = "clusters.c.instances.member";

const modelWith = (changes: Record<string, unknown>) => compile(parseScenario(SITE, "s.yaml", changes));
const messagesWith = (changes: Record<string, unknown>) =>
  singlePointWarnings(modelWith(changes)).map(({ message }) => message);

test("two of three members share one of three racks of four hosts with probability 1 - 8/11 * 4/10", () => {
  const [warning, ...others] = singlePointWarnings(modelWith({}));
  expect(others).toEqual([]);
  expect(warning.message).toBe(
    "At least 2 of 3 quorum members of etcd share one rack in 70 % of placements. To prevent this, set apart: rack on member.",
  );
  expect(warning.parts).toEqual(["rack-1", "rack-2", "rack-3", "etcd"]);
  expect(Math.abs(Number(warning.figures.probability) - (1 - (8 / 11) * (4 / 10)))).toBeLessThan(0.035);
  expect(messagesWith({ [`${MEMBER}.apart`]: "rack" })).toEqual([]);
});

test("more members than racks need a strict spread, which removes the warning", () => {
  const five = { [`${MEMBER}.count`]: 5 };
  expect(messagesWith(five)).toEqual([
    expect.stringMatching(/set spread: {over: rack, strict: true} on member\.$/),
  ]);
  expect(messagesWith({ ...five, [`${MEMBER}.spread`]: { over: "rack", strict: true } })).toEqual([]);
});

test("no rule keeps a majority out of both of two racks", () => {
  expect(messagesWith({ "domains.rack": 2 })).toEqual([
    "At least 2 of 3 quorum members of etcd share one rack in all placements. No rule can prevent this with only 2 racks.",
  ]);
});

test("a fixed placement names the rack", () => {
  expect(messagesWith({ [`${MEMBER}.in`]: { "h-01": 1, "h-02": 1, "h-12": 1 } })).toEqual([
    "rack-1 is a single point of failure: it holds 2 of 3 quorum members of etcd.",
  ]);
});

test("the members of a nested cluster need a rule on the VMs that act as their hosts", () => {
  const nested = {
    "clusters.inner": {
      platform: "kubevirt",
      management: "none",
      hosts: { node: { instances: "member" } },
      instances: { pod: { count: 3, cpu: 1, memory: "1GB", apart: "host" } },
    },
    "services.api": { quorum: { etcd: "pod" } },
  };
  expect(messagesWith(nested)).toEqual([
    expect.stringMatching(/70 % of placements.* set apart: rack on c\/member\.$/),
  ]);
});

test("of equally large hosts, the one whose loss strands instances is reported, wherever it is listed", () => {
  for (const host of ["h-01", "h-12"]) {
    const model = modelWith({ "clusters.c.instances.pinned": { cpu: 1, memory: "1GB", in: host } });
    expect(impactsOfLosingLargestHost(model)[0]).toMatchObject({ host, homeless: 1 });
  }
});

test.each([
  [0.561, 2000, "55 % of placements"],
  [0.561, 200, "60 % of placements"],
  [0.001, 2000, "less than 5 % of placements"],
  [0.999, 2000, "more than 95 % of placements"],
  [0.375, 8, "3 of 8 sampled placements"],
])("a share of %d among %d placements reads as %s", (probability, placements, text) => {
  expect(placementShareText({ probability, placements })).toBe(text);
});
