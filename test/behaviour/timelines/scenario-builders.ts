/**
 * Builders for test scenarios in which only the specified failures happen and the platform's timers are
 * fixed. These scenarios accept keys that real ones do not: `policies` and `rules` on a cluster, top-level
 * `policies` for quorums, and `engine`, a function that modifies the compiled model.
 */
import { fixed } from "../../../src/kernel/distributions.ts";
import type { CommonCause } from "../../../src/model/common-causes.ts";
import type { Model } from "../../../src/model/model.ts";
import type { PlacementRule } from "../../../src/model/rules.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { type Policies, withPolicies } from "../../support/policies.ts";
import { hostRule } from "../../unit/engine/mechanisms/tiny-model.ts";

/** A fragment of a scenario, written with the keys of the scenario language. */
export type Fragment = Readonly<Record<string, unknown>>;

type FragmentsByName = Readonly<Record<string, Fragment>>;

/**
 * A host affinity rule, which is soft unless `must` is set. `pin` names instances or their groups, and `to`
 * names hosts or their groups.
 */
interface EngineRule {
  readonly pin: string | readonly string[];
  readonly to: string | readonly string[];
  readonly must?: boolean;
}

/**
 * A common cause that the scenario language cannot express, such as one with fixed intervals or a custom
 * trigger.
 */
interface CommonCauseSpec extends Partial<Omit<CommonCause, "processes" | "cause">> {
  readonly name: string;
  /** Matches the names of the failure processes that the common cause sets off, such as "prod/a-01 crash". */
  readonly hits: RegExp;
}

/** Returns a cluster's policies, in which checking a returned host takes no time unless a test sets it. */
function withoutHostCheck(shared: Policies, own: Policies = {}): Policies {
  return { ...own, recovery: { hostCheck: "0s", ...shared.recovery, ...own.recovery } };
}

/**
 * Compiles a test scenario as if it had been read from `file`. Throws a ScenarioError if the scenario is
 * invalid.
 */
export function modelOf({ policies = {}, engine, ...fragment }: Fragment, file = "story.yaml"): Model {
  const clusters = Object.entries(fragment.clusters as FragmentsByName);
  const scenario = {
    // These tests time their failures with fixed lifetimes, which must therefore begin at 0.
    initialState: "new",
    ...fragment,
    domains: mapValues((fragment.domains as FragmentsByName) ?? {}, withoutDefaultFailures),
    clusters: mapValues(fragment.clusters as FragmentsByName, ({ policies: _, rules: __, ...cluster }) => ({
      ...cluster,
      hosts: mapValues(cluster.hosts as FragmentsByName, withoutDefaultFailures),
      ...(cluster.instances !== undefined && {
        instances: mapValues(cluster.instances as FragmentsByName, (group) => ({
          failures: "none",
          ...group,
        })),
      }),
    })),
  };
  const model = withPolicies(compile(parseScenario(JSON.stringify(scenario), file)), {
    ...(policies as Policies),
    ...Object.fromEntries(
      clusters.map(([name, cluster]) => [
        name,
        withoutHostCheck(policies as Policies, cluster.policies as Policies),
      ]),
    ),
  });
  const rules = clusters.flatMap(([cluster, { rules = {} }]) =>
    Object.entries(rules as Record<string, EngineRule>).map(([name, rule]) => ({
      ...engineRule(model, cluster, rule),
      name: `${cluster}/${name}`,
    })),
  );
  const change = (engine as ((model: Model) => Model) | undefined) ?? ((unchanged) => unchanged);
  return change({ ...model, rules: [...model.rules, ...rules] });
}

/** Returns a function, for use as a scenario's `engine` key, that adds a common cause to the model. */
export function addCommonCause({ hits, ...spec }: CommonCauseSpec): (model: Model) => Model {
  return (model) => ({
    ...model,
    causes: [...model.causes, spec.name],
    commonCauses: [
      ...model.commonCauses,
      {
        interval: fixed(Number.POSITIVE_INFINITY),
        probability: 1,
        ...spec,
        processes: model.processes.flatMap(({ name }, index) => (hits.test(name) ? [index] : [])),
        cause: model.causes.length,
      },
    ],
  });
}

function mapValues(fragments: FragmentsByName, change: (fragment: Fragment) => Fragment): FragmentsByName {
  return Object.fromEntries(Object.entries(fragments).map(([name, fragment]) => [name, change(fragment)]));
}

/** Returns the definition of a host group or domain with its default failure modes removed. */
function withoutDefaultFailures({ failures = {}, ...fragment }: Fragment): Fragment {
  return { ...fragment, failures: { from: "none", ...(failures as Fragment) } };
}

function engineRule(model: Model, cluster: string, { pin, to, must = false }: EngineRule): PlacementRule {
  const named = (components: readonly { readonly name: string }[], names: string | readonly string[]) =>
    [names].flat().flatMap((wanted) => {
      const found = components.flatMap(({ name }, index) =>
        [name, name.replace(/-\d+$/, "")].includes(`${cluster}/${wanted}`) ? [index] : [],
      );
      if (found.length === 0) throw new Error(`there is no ${wanted}`);
      return found;
    });
  return hostRule("pin", must, named(model.instances, pin), model.hosts.length, named(model.hosts, to));
}

/** Returns `groups` with the keys of `common` added to each group that does not set them. */
export function withDefaults(common: Fragment, groups: Fragment): FragmentsByName {
  return mapValues(groups as FragmentsByName, (group) => ({ ...common, ...group }));
}

/**
 * Returns a vSphere cluster with fixed timers and without spare capacity, rebalancing or a management plane.
 * Preparing restarts takes 10 s, operators respond in an hour, and rollouts skip hosts that cannot be
 * drained.
 */
export function vsphere({ hosts, policies = {}, ...rest }: Fragment): Fragment {
  const { recovery, maintenance, ...others } = policies as FragmentsByName;
  return {
    platform: "vsphere",
    management: "none",
    rebalancing: "none",
    spare: 0,
    hosts: mapValues(hosts as FragmentsByName, (group) =>
      group.instances === undefined ? { cpu: 16, memory: "64GiB", start: "10m", ...group } : group,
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

/** Returns a group of `count` small instances that start in 60 s. */
export function vms(count: number, more: Fragment = {}): Fragment {
  return { count, cpu: 2, memory: "8GiB", start: "60s", ...more };
}

/** Returns a failure mode with a fixed `lifetime`, which only a repair renews, and a fixed `repair` time. */
export function failure(lifetime: string, repair: string, more: Fragment = {}): Fragment {
  return { lifetime, renewed: "repair", repair, ...more };
}

/** Returns a group of `count` hosts that crash after a fixed `lifetime` and return after `repair`. */
export function crashing(count: number, lifetime: string, repair: string, more: Fragment = {}): Fragment {
  return { count, failures: { crash: failure(lifetime, repair) }, ...more };
}
