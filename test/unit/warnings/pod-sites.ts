/** Scenarios with Kubernetes workloads, and the warnings about modified copies of them. */
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { singlePointWarnings } from "../../../src/warnings/single-points/single-point-warnings.ts";
import type { Warning } from "../../../src/warnings/warning.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";

/** Six nodes that are VMs, two on each of three hypervisors, and a service that needs one of two pods. */
export const NESTED = `
domains: {site: 3, array: {}}
clusters:
  prod:
    platform: vsphere
    management: none
    storage: array
    hosts: {esx: {count: 3, in: site}}
    instances: {worker: {count: 6, cpu: 4, memory: 16GiB, in: {esx-01: 2, esx-02: 2, esx-03: 2}}}
  shop:
    platform: kubernetes
    hosts: {node: {instances: prod/worker}}
    instances: {web: {count: 2, apart: host}}
services: {front: {needs: 1 of web}}
`;

/** Three physical nodes in one rack each. */
export const PHYSICAL = `
domains: {rack: 3}
clusters:
  shop:
    platform: kubernetes
    hosts: {node: {count: 3, cpu: 4, memory: 16GiB, in: rack}}
    instances: {web: {count: 2, apart: host}}
services: {front: {needs: 1 of web}}
`;

export const WEB = "clusters.shop.instances.web";
export const WORKER = "clusters.prod.instances.worker";

export type Changes = Record<string, unknown>;

export function warningsOf(text: string, changes: Changes = {}): Warning[] {
  const resolved = parseScenario(text, "s.yaml", changes);
  const model = compile(resolved);
  return [...scenarioWarnings(resolved, model), ...singlePointWarnings(model)];
}

/** Returns a function that gives the warnings with `code` about a modified copy of the scenario `text`. */
export function warningsWith(code: Warning["code"], text: string): (changes?: Changes) => Warning[] {
  return (changes) => warningsOf(text, changes).filter((warning) => warning.code === code);
}
