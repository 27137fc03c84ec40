/** Measures how the time and peak memory of `quorate import` grow from 500 to 5,000 workloads or VMs. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packagePath } from "../src/package-path.ts";
import { largeSheets } from "./inputs/site.ts";
import { workbook } from "./inputs/workbook.ts";

const NODES = 200;
const SIZES = [500, 5000];
/** The workloads of one application, which call each other in a chain behind a load balancer. */
const PER_NAMESPACE = 10;
const REPORT_MEMORY =
  'data:text/javascript,process.on("exit",()=>console.log(process.resourceUsage().maxRSS))';

function objectsOf(i: number): object[] {
  const position = i % PER_NAMESPACE;
  const metadata = { name: `part${position}`, namespace: `team${Math.floor(i / PER_NAMESPACE)}` };
  const labels = { app: metadata.name };
  const selector = { matchLabels: labels };
  const spec = {
    containers: [
      {
        env: [{ name: "NEXT", value: `http://part${position + 1}:80` }],
        resources: { requests: { cpu: "100m", memory: "128Mi" } },
      },
    ],
    topologySpreadConstraints: [{ topologyKey: "kubernetes.io/hostname", labelSelector: selector }],
  };
  const ownerReferences = [{ kind: "ReplicaSet", name: `${metadata.name}-abc` }];
  return [
    {
      kind: "Deployment",
      metadata,
      spec: { replicas: 2, selector, template: { metadata: { labels }, spec } },
    },
    {
      kind: "Service",
      metadata,
      spec: { selector: labels, type: position === 0 ? "LoadBalancer" : "ClusterIP" },
    },
    { kind: "PodDisruptionBudget", metadata, spec: { selector, maxUnavailable: 1 } },
    ...[0, 1].map((n) => ({
      kind: "Pod",
      metadata: { ...metadata, name: `${metadata.name}-abc-${n}`, labels, ownerReferences },
      spec: { ...spec, nodeName: `node${(2 * i + n) % NODES}` },
    })),
  ];
}

function clusterOf(workloads: number): string {
  const status = { capacity: { cpu: "32", memory: "128Gi" } };
  const items = [
    ...Array.from({ length: NODES }, (_, i) => ({ kind: "Node", metadata: { name: `node${i}` }, status })),
    ...Array.from({ length: workloads }, (_, i) => objectsOf(i)).flat(),
  ];
  return JSON.stringify({ kind: "List", items });
}

/** Returns the seconds and the peak megabytes of one import. */
function measure(file: string, contents: string | Buffer): number[] {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    writeFileSync(join(folder, file), contents);
    const command = ["--import", REPORT_MEMORY, packagePath("dist/src/cli/main.js"), "import", file];
    const start = performance.now();
    const output = execFileSync(process.execPath, command, { cwd: folder, encoding: "utf8" });
    return [(performance.now() - start) / 1000, Number(output.trim().split("\n").at(-1)) / 1000];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const INPUTS = { "cluster.json": clusterOf, "rvtools.xlsx": (vms: number) => workbook(largeSheets(vms)) };
for (const [file, contentsOf] of Object.entries(INPUTS)) {
  const [small, large] = SIZES.map((size) => measure(file, contentsOf(size)));
  for (const [i, unit] of ["s", "MB"].entries()) {
    const [ratio, limit] = [large[i] / small[i], SIZES[1] / SIZES[0]];
    console.log(
      `${file}: ${small[i].toFixed(1)} to ${large[i].toFixed(1)} ${unit}, ${ratio.toFixed(1)} times, limit ${limit}`,
    );
    if (ratio > limit) process.exitCode = 1;
  }
}
