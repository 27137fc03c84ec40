/** Turns a present site into a model in which only the steps of a question happen. */
import { fixed } from "../../kernel/distributions.ts";
import { withoutOtherFailures } from "../../model/contingency.ts";
import type { FailureProcess } from "../../model/failures.ts";
import type { Model } from "../../model/model.ts";
import type { ScriptedEvent } from "../../model/script.ts";
import type { Part } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";
import type { PresentSite } from "./site.ts";

/** The model, with the indexes of the scripted events that a probe can run. */
export interface ProbeModel {
  readonly model: Model;
  /** The events that produce the present faults. */
  readonly faults: readonly number[];
  /** For each host, its events. Only Kubernetes nodes have a `cordon`. */
  readonly ofHost: readonly { readonly cordon?: number; readonly drain: number; readonly fail: number }[];
  readonly ofDomain: readonly number[];
}

export function probeModel(site: PresentSite): ProbeModel {
  const base = withoutOtherFailures(site.model);
  const processes = [...base.processes];
  const script: ScriptedEvent[] = [];
  const cause = base.causes.length;
  const add = (part: Part, keys: Partial<ScriptedEvent>): number =>
    script.push({ at: Infinity, cause, part, processes: [], instances: [], maintenance: [], ...keys }) - 1;
  const failure = (
    owner: FailureProcess["owner"],
    subject: number,
    keys: Partial<FailureProcess> = {},
  ): number => {
    const never = fixed(Infinity);
    const process = {
      name: `|${owner}|${subject}`,
      owner,
      subject,
      cause,
      lifetime: never,
      repair: never,
      crew: -1,
      diskLoss: 0,
      ...keys,
    };
    return add({ kind: owner, index: subject }, { processes: [processes.push(process) - 1] });
  };
  const ofHost = base.hosts.map(({ cluster, nestedIn }, index) => {
    const part = { kind: "host", index } as const;
    const fail =
      nestedIn === undefined ? failure("host", index) : failure("instance", nestedIn, { scope: "machine" });
    if (base.clusters[cluster].kubernetes === undefined)
      return { fail, drain: add(part, { maintenance: [index], work: 10 * YEAR }) };
    const action = (kind: "cordon" | "drain"): number =>
      add(part, {
        action: { kind, cluster, subjects: [index], duration: Infinity, isForced: false, isBroken: false },
      });
    return { fail, cordon: action("cordon"), drain: action("drain") };
  });
  const broken = site.hosts.flatMap((host, index) => (host.broken ? index : []));
  const unready = site.instances.flatMap((pod, index) =>
    pod?.state && pod.state !== "pending" ? failure("instance", index, { endsWithPod: true }) : [],
  );
  const ofDomain = base.domains.map((_, domain) => failure("domain", domain));
  // Nothing moves by itself, assumed loads play no part, and a blocked drain waits.
  const clusters = base.clusters.map((cluster) => ({
    ...cluster,
    overload: undefined,
    rebalancing: { ...cluster.rebalancing, enabled: false, repairsRules: false },
    maintenance: { ...cluster.maintenance, whenBlocked: "wait" as const, stopsWhenBlocked: false },
    ...(cluster.kubernetes && { placement: { ...cluster.placement, maxPerHost: Infinity } }),
  }));
  const present = { brokenNodes: new Set(broken) };
  return {
    model: {
      ...base,
      causes: [...base.causes, "whatif"],
      changes: [],
      processes,
      script,
      clusters,
      present,
      isMetricsOnly: true,
    },
    faults: [...unready, ...broken.map((host) => ofHost[host].fail)],
    ofHost,
    ofDomain,
  };
}
