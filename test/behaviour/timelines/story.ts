/**
 * Scenarios in which only what is written happens: nothing fails by default, and every clock of the platform is fixed.
 * They also say what no scenario can: `policies` and `rules` at a cluster; at the top `policies` of quorums, and `engine`,
 * which changes the model.
 */
import { fixed } from "../../../src/kernel/distributions.ts";
import type { CommonCause } from "../../../src/model/common-causes.ts";
import type { Model } from "../../../src/model/model.ts";
import type { Rule } from "../../../src/model/rules.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { type Policies, withPolicies } from "../../support/policies.ts";
import { hostRule } from "../../unit/engine/mechanisms/tiny-model.ts";

/** Part of a scenario, in the words of the language. */
export type Part = Readonly<Record<string, unknown>>;

type Parts = Readonly<Record<string, Part>>;

/** Wishes, unless they must be kept; names are those of instances, hosts or groups of them. */
interface EngineRule {
  readonly pin: string | readonly string[];
  readonly to: string | readonly string[];
  readonly must?: boolean;
}

/** A common cause that no scenario says: at exact intervals, or with a trigger of its own. */
interface Strike extends Partial<Omit<CommonCause, "processes" | "cause">> {
  readonly name: string;
  /** Names of the failures it brings: "prod/a-01 crash". */
  readonly hits: RegExp;
}

/** The model of a story; `file` is where its scenario would be. Throws ScenarioError as for any scenario. */
export function modelOf({ policies = {}, engine, ...story }: Part, file = "story.yaml"): Model {
  const clusters = Object.entries(story.clusters as Parts);
  const scenario = {
    ...story,
    domains: mapped((story.domains as Parts) ?? {}, onlyWritten),
    clusters: mapped(story.clusters as Parts, ({ policies: _, rules: __, ...cluster }) => ({
      ...cluster,
      hosts: mapped(cluster.hosts as Parts, onlyWritten),
      ...(cluster.instances !== undefined && {
        instances: mapped(cluster.instances as Parts, (one) => ({ failures: "none", ...one })),
      }),
    })),
  };
  const model = withPolicies(compile(parseScenario(JSON.stringify(scenario), file)), {
    ...(policies as Policies),
    ...Object.fromEntries(clusters.map(([name, cluster]) => [name, cluster.policies as Policies])),
  });
  const rules = clusters.flatMap(([cluster, { rules = {} }]) =>
    Object.entries(rules as Record<string, EngineRule>).map(([name, rule]) => ({
      ...engineRule(model, cluster, rule),
      name: `${cluster}/${name}`,
    })),
  );
  const change = (engine as ((model: Model) => Model) | undefined) ?? ((same) => same);
  return change({ ...model, rules: [...model.rules, ...rules] });
}

/** For `engine`. */
export function strikes({ hits, ...strike }: Strike): (model: Model) => Model {
  return (model) => ({
    ...model,
    causes: [...model.causes, strike.name],
    commonCauses: [
      ...model.commonCauses,
      {
        interval: fixed(Number.POSITIVE_INFINITY),
        probability: 1,
        ...strike,
        processes: model.processes.flatMap(({ name }, index) => (hits.test(name) ? [index] : [])),
        cause: model.causes.length,
      },
    ],
  });
}

function mapped(parts: Parts, change: (part: Part) => Part): Parts {
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, change(part)]));
}

/** Without the failures a thing has by default. */
function onlyWritten({ failures = {}, ...part }: Part): Part {
  return { ...part, failures: { from: "none", ...(failures as Part) } };
}

function engineRule(model: Model, cluster: string, { pin, to, must = false }: EngineRule): Rule {
  const named = (things: readonly { readonly name: string }[], names: string | readonly string[]) =>
    [names].flat().flatMap((one) => {
      const found = things.flatMap(({ name }, index) =>
        [name, name.replace(/-\d+$/, "")].includes(`${cluster}/${one}`) ? [index] : [],
      );
      if (found.length === 0) throw new Error(`there is no ${one}`);
      return found;
    });
  return hostRule("pin", must, named(model.instances, pin), model.hosts.length, named(model.hosts, to));
}

/** Hosts that have something in common. */
export function alike(common: Part, hosts: Part): Parts {
  return mapped(hosts as Parts, (own) => ({ ...common, ...own }));
}

/**
 * No spare host, no balancing, nothing to manage it; 10 s to prepare restarts, an hour until people act; rounds of
 * maintenance go on without a host that cannot be emptied.
 */
export function vsphere({ hosts, policies = {}, ...rest }: Part): Part {
  const { recovery, maintenance, ...others } = policies as Parts;
  return {
    platform: "vsphere",
    management: "none",
    rebalancing: "none",
    spare: 0,
    hosts: mapped(hosts as Parts, (own) =>
      own.instances === undefined ? { cpu: 16, memory: "64GiB", start: "10m", ...own } : own,
    ),
    policies: {
      recovery: {
        preparation: "10s",
        handling: "0s",
        shutDown: "45s",
        operator: "1h",
        diskTimeout: "never",
        ...recovery,
      },
      maintenance: { stopsWhenBlocked: false, ...maintenance },
      ...others,
    },
    ...rest,
  };
}

/** A group of small instances that start within a minute. */
export function vms(count: number, more: Part = {}): Part {
  return { count, cpu: 2, memory: "8GiB", start: "60s", ...more };
}

/** A failure at a fixed age, whatever is restarted, and its repair. */
export function failure(lifetime: string, repair: string, more: Part = {}): Part {
  return { lifetime, renewed: "repair", repair, ...more };
}

/** One host that crashes at a fixed time, in a group of its own. */
export function crashing(count: number, lifetime: string, repair: string, more: Part = {}): Part {
  return { count, failures: { crash: failure(lifetime, repair) }, ...more };
}
