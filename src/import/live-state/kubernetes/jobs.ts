/**
 * Counts the pods that each Job can still lose. An eviction counts as a pod failure, unless the Job's pod
 * failure policy ignores it.
 */
import { z } from "zod";
import type { SiteWorkload } from "../../../analysis/whatif/site.ts";
import { valueAt } from "../../../scenario/paths.ts";
import { optionalList } from "../../formats/kubernetes.ts";
import { createObjectFinder } from "../../formats/workloads/objects.ts";
import { controllerOf } from "../../formats/workloads/pods.ts";
import { METADATA, missingOrNull, optionalCount, optionalText } from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

const DEFAULT_BACKOFF_LIMIT = 6;
const INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count";

const RULE = z.object({
  action: z.string(),
  onPodConditions: optionalList(z.object({ type: optionalText })),
  onExitCodes: missingOrNull(z.object({ operator: optionalText, values: optionalList(z.number()) })),
});
const JOB = z.object({
  metadata: METADATA,
  spec: z.object({
    backoffLimit: optionalCount,
    backoffLimitPerIndex: optionalCount,
    podFailurePolicy: missingOrNull(z.object({ rules: optionalList(RULE) })),
  }),
  status: missingOrNull(z.object({ failed: optionalCount })),
});
type JobManifest = z.infer<typeof JOB>;

/** The exit codes of a container that SIGTERM or SIGKILL has ended. */
const EVICTION_CODES = [143, 137];

export function recordJobFailureAllowances(cluster: LiveCluster): void {
  const jobsNamed = createObjectFinder(cluster.manifests.read("Job", JOB));
  for (const live of cluster.pods.filter(({ workload }) => workload.transient === "Job")) {
    const { kind, name } = controllerOf(live.pod) ?? {};
    if (kind !== "Job") {
      cluster.doubt(
        [live],
        "jobs",
        `The exports do not say whether the ${kind} ${name} replaces a lost pod.`,
      );
      continue;
    }
    const [job] = jobsNamed(name, live.pod.metadata.namespace);
    if (job === undefined) {
      cluster.missingInputs.add("jobs");
      continue;
    }
    const retries = retriesOf(job, live);
    const workload = cluster.draft.instances[live.replica]?.workload as SiteWorkload;
    // `backoffLimitPerIndex` applies to each pod separately, so only a Job without it has retries that its
    // pods share.
    if (job.spec.backoffLimitPerIndex === undefined)
      cluster.describe(live, { workload: { ...workload, retries } });
    const messageSuffix = `belongs to the Job ${name}, which has no retry for it and fails for good`;
    if (retries < 1) cluster.refuseSuccessor(live, { check: "jobs", messageSuffix });
  }
}

function retriesOf({ spec, status }: JobManifest, { raw }: LivePod): number {
  const action = spec.podFailurePolicy?.rules.find(matchesEviction)?.action;
  if (action === "Ignore") return Infinity;
  if (action === "FailJob" || action === "FailIndex") return 0;
  if (spec.backoffLimitPerIndex === undefined)
    return (spec.backoffLimit ?? DEFAULT_BACKOFF_LIMIT) - (status?.failed ?? 0);
  return spec.backoffLimitPerIndex - Number(valueAt(raw, ["metadata", "annotations", INDEX_FAILURES]) ?? 0);
}

/**
 * Returns whether a rule of a pod failure policy matches an eviction. The exit code of an evicted container
 * is not known, so an Ignore rule must match both likely codes, whereas any other rule needs to match only
 * one.
 */
function matchesEviction({ action, onPodConditions, onExitCodes }: z.infer<typeof RULE>): boolean {
  if (onExitCodes === undefined) return onPodConditions.some(({ type }) => type === "DisruptionTarget");
  const matches = (code: number): boolean =>
    onExitCodes.values.includes(code) === (onExitCodes.operator === "In");
  return action === "Ignore" ? EVICTION_CODES.every(matches) : EVICTION_CODES.some(matches);
}
