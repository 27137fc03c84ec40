/**
 * Reports the fields of exported objects that can affect a drain but are not simulated, and the fields that
 * quorate does not know.
 */

import { valueAt } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { objectOrEmpty } from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import { controllerOf } from "../../formats/workloads/pods.ts";
import { CLASSIFIED_KINDS, KUBERNETES_FIELDS, splitFieldList } from "./field-classes.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

/**
 * A field that is set in a Kubernetes object. `messageSuffix` is present if the field can affect a drain, and
 * absent if the field is unknown.
 */
interface FoundField {
  readonly path: string;
  readonly messageSuffix?: string;
}

/**
 * For each type of Kubernetes object, the fields that are either simulated or harmless. These fields are
 * never reported.
 */
const SETTLED = new Map(
  Object.entries(KUBERNETES_FIELDS).map(([type, { simulated, harmless = {} }]) => [
    type,
    new Set([simulated, ...Object.values(harmless)].flatMap((list) => splitFieldList(list))),
  ]),
);
/** Matches the kinds whose fields are checked pod by pod, because they affect only the object's own pods. */
const WITH_PODS = /^(Pod|Deployment|StatefulSet|DaemonSet|Job)$/;

function isSet(value: unknown): boolean {
  return typeof value === "object" && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}

function* fieldsToReport(object: unknown, type: string, prefix: string): Iterable<FoundField> {
  const { nested = {}, undecided = {} } = KUBERNETES_FIELDS[type];
  for (const owner of [object].flat().map(objectOrEmpty))
    for (const [name, value] of Object.entries(owner)) {
      if (SETTLED.get(type)?.has(name) || !isSet(value)) continue;
      const path = `${prefix}.${name}`;
      if (Object.hasOwn(nested, name)) yield* fieldsToReport(value, nested[name], path);
      else if (!Object.hasOwn(undecided, name)) yield { path };
      else if (undecided[name].applies?.(value, owner) ?? true)
        yield { path, messageSuffix: undecided[name].messageSuffix };
    }
}

function fieldsOfSpec(kind: string, object: unknown): FoundField[] {
  return [...fieldsToReport(valueAt(object, ["spec"]), `${kind}Spec`, "spec")];
}

/**
 * Records a gap for each field that is set in the exports and that either can affect a drain without being
 * simulated, or is unknown to quorate.
 */
export function recordUnsimulatedFieldGaps(cluster: LiveCluster): void {
  const unknown: { name: string; live?: LivePod }[] = [];
  for (const live of cluster.movablePods) {
    const { pod, workload, imported, successor } = live;
    const isJob = workload.transient === "Job";
    const kind = isJob ? "Job" : workload.kind;
    const metadata = isJob ? { ...pod.metadata, name: controllerOf(pod)?.name ?? "" } : workload.metadata;
    const found = [
      ...fieldsOfSpec("Pod", successor.raw).map((field) => ({ ...field, kind: "Pod" })),
      ...fieldsOfSpec(kind, cluster.rawOf(kind, { metadata })).map((field) => ({ ...field, kind })),
    ];
    for (const { kind, path, messageSuffix } of found)
      if (messageSuffix) cluster.doubt([live], "fields", `${imported.label} ${messageSuffix}.`);
      else
        unknown.push({
          name: path.startsWith("spec.template.spec.")
            ? `${path.slice("spec.template.".length)} of a Pod`
            : `${path} of a ${kind}`,
          live,
        });
  }
  for (const kind of CLASSIFIED_KINDS.filter((each) => !WITH_PODS.test(each)))
    for (const object of kind === "Node"
      ? [...cluster.nodes.keys()].map(({ raw }) => raw)
      : cluster.manifests.rawOf(kind).values())
      for (const { path } of fieldsOfSpec(kind, object)) unknown.push({ name: `${path} of a ${kind}` });
  for (const [name, same] of groupByKey(unknown, (field) => sanitizeForDisplay(field.name))) {
    const pods = same.flatMap(({ live }) => live?.replica ?? []);
    cluster.missingInputs.add("fields");
    cluster.draft.gaps.push({
      text: `The field ${name} is not checked, because quorate does not know it.`,
      check: "fields",
      isRemark: true,
      subject: name,
      ...(pods.length > 0 ? { instances: pods } : { hosts: [...cluster.nodes.values()] }),
    });
  }
}
