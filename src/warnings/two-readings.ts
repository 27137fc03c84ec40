/** What a service needs, written so that people can mean another number of instances or hosts than is counted. */
import { groupsOf } from "../scenario/compile/groups.ts";
import { hostsCalled } from "../scenario/compile/per.ts";
import type { Resolved, Scenario } from "../scenario/index.ts";
import { pathText } from "../scenario/paths.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

export function twoReadings({ scenario, values }: Resolved): ScenarioFinding[] {
  const written = new Map(
    values.filter(({ origin }) => origin === "set by you").map(({ path, value }) => [path, value]),
  );
  const { services = {} } = scenario;
  return Object.entries(services).flatMap(([service, { needs = [] }]) =>
    needs.flatMap(({ names, amount, path }): ScenarioFinding[] => {
      const text = written.get(pathText(path));
      const isService = names.some((name) => name !== service && Object.hasOwn(services, name));
      const sizes = names.map((name) => sizeOf(scenario, name));
      const all = sizes.reduce((sum, size) => sum + size, 0);
      if (text === undefined || isService || Math.max(...sizes) < 2) return [];
      const parts = [service, ...names];
      if (amount === undefined)
        return [{ code: "all-members-required", parts, figures: { members: all, needs: text }, path }];
      // Of more than there are groups only their members can be meant.
      if (!/^\d/.test(text) || amount.isShare || names.length < 2 || amount.value > names.length) return [];
      const figures = { members: all, needed: amount.value };
      return [{ code: "members-counted-together", parts, figures, path }];
    }),
  );
}

/** Instances or hosts of a name; those `per` a service as many as each has. */
function sizeOf(scenario: Scenario, name: string): number {
  const groups = Object.keys(scenario.clusters).flatMap((cluster) =>
    groupsOf(scenario, cluster).filter((group) =>
      [group.key, group.name, `${cluster}/${group.name}`].includes(name),
    ),
  );
  return groups.length > 0 ? groups[0].given.count : hostsCalled(scenario, name).length;
}
