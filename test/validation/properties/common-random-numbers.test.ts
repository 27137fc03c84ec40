/** Randomness belongs to things: what is added to a scenario leaves the failures of everything else as they were. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { causeNames, partNames } from "../../../src/model/parts.ts";
import { modelOf, type Part } from "../../behaviour/timelines/story.ts";
import { cases } from "../../support/cases.ts";
import { rowsOf } from "../../support/simulate.ts";
import { type Site, scenario, withClusters } from "./scenarios.ts";

const SETTINGS = { seed: 20260719, numRuns: cases(8) };

/** When and by which process each thing of the model failed in replication 0, and the shocks, in order. */
function failures(site: Site): { all: string[]; names: Set<string> } {
  const model = modelOf(site);
  const simulation = new Simulation(model, { migrations: true });
  simulation.run("common", 0);
  const { incidents } = rowsOf(simulation);
  const causes = causeNames(model);
  const parts = partNames(model);
  const all = Array.from(incidents.start_s).flatMap((start, row) => {
    const cause = incidents.cause[row];
    const isOfModel = cause < model.causes.length;
    return isOfModel ? [`${parts[incidents.part[row]]}: ${causes[cause]} ${start}`] : [];
  });
  return { all, names: new Set(parts) };
}

/**
 * Without what ties the histories of machines together on purpose: waiting for a repairer, failing when others go down,
 * what goes wrong in changes.
 */
function withoutTies({ domains, changes, ...site }: Site): Site {
  const { slip: _, ...ofFeed } = domains.feed.failures as Part;
  const { failures: __, ...patches } = changes.patches ?? {};
  return {
    ...withClusters({ domains, changes, ...site }, ({ hosts: { host }, ...cluster }) => ({
      ...cluster,
      hosts: { host: { ...host, failures: { crash: host.failures.crash } } },
    })),
    domains: { ...domains, feed: { ...domains.feed, failures: ofFeed } },
    changes: changes.patches === undefined ? {} : { patches },
  };
}

function withMore(site: Site, what: "host" | "instances" | "cluster" | "policies"): Site {
  const { one } = site.clusters;
  const { host } = one.hosts;
  if (what === "cluster") return { ...site, clusters: { ...site.clusters, added: one } };
  const more = {
    host: { hosts: { host: { ...host, count: Number(host.count) + 1 } } },
    instances: {
      instances: { ...one.instances, added: { count: 2, cpu: 1, memory: "1GiB", demand: "50%" } },
    },
    policies: {
      policies: {
        rebalancing: { enabled: true, threshold: 5 },
        recovery: { isolationResponse: "power-off", deadAfter: "5m" },
      },
    },
  };
  return {
    ...site,
    clusters: { ...site.clusters, one: { ...one, ...more[what] } },
    ...(what === "policies" && { changes: { patches: { to: "one", every: "1d" } } }),
  };
}

test.each([
  ["another host", "host"],
  ["more instances", "instances"],
  ["another cluster", "cluster"],
  ["other policies", "policies"],
] as const)("%s: the failures of everything else stay as they were", (_, what) => {
  fc.assert(
    fc.property(scenario, (site) => {
      const base = withoutTies(site);
      const before = failures(base);
      const after = failures(withMore(base, what));
      const kept = after.all.filter((line) => before.names.has(line.split(": ")[0]));
      expect(kept.toSorted()).toEqual(before.all.toSorted());
      expect(before.all.length).toBeLessThanOrEqual(after.all.length);
    }),
    SETTINGS,
  );
});
