/**
 * Compares the downtime that attribution credits to a fault with what a rerun without that fault saves. Each
 * case has two or three overlapping scripted faults.
 */
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { fixed } from "../../../src/kernel/distributions.ts";
import { allComponentNames } from "../../../src/model/parts.ts";
import { cases } from "../../support/cases.ts";
import { modelFor, simulate } from "../../support/simulate.ts";

const HOUR = 3600;
const STORAGES = {
  array: "array",
  replicas: "{replicated: {copies: 3, pause: 0s, rebuildDelay: never}}",
  ceph: "{ceph: {hosts: [h-2, h-3, h-4], monitors: [h-1, h-2, h-3], pause: 0s, rebuildDelay: never}}",
  "nested ceph":
    "{ceph: {erasure: 2+2, apart: rack, within: {apart: host}, monitors: [h-1], pause: 0s, rebuildDelay: never}}",
  "stretched vsan":
    "{vsan: {apart: site, witness: third, adaptiveQuorum: false, pause: 0s, rebuildDelay: never}}",
  "nested vsan":
    "{vsan: {apart: site, witness: third, within: {copies: 2}, adaptiveQuorum: false, pause: 0s, rebuildDelay: never}}",
  "stretched ceph": "{ceph: {apart: site, witness: third, pause: 0s, rebuildDelay: never}}",
  mirror: "{mirrored: {arrays: array, witness: third, preferred: site-1, pause: 0s, takeover: never}}",
};
const SITES = [
  ["vsphere", "array"],
  ["vsphere", "replicas"],
  ["openstack", "array"],
  ["openstack", "ceph"],
  ["proxmox", "array"],
  ["proxmox", "ceph"],
  ["kubevirt", "array"],
  ["openstack", "nested ceph"],
];
const STRETCHED_SITES = [
  ["vsphere", "stretched vsan", "two sites"],
  ["vsphere", "nested vsan", "two sites"],
  ["vsphere", "mirror", "two sites"],
  ["proxmox", "stretched ceph", "two sites"],
];
/** Each fault names its component, and any effect. The VM runs on h-1 in rack-1. */
const FAULTS_IN_RACKS = [
  ["h-1"],
  ["h-1", "cut-off"],
  ["h-1", "hanging"],
  ["h-2"],
  ["h-3", "cut-off"],
  ["h-4"],
  ["vm"],
  ["rack-1"],
  ["rack-2"],
  ["switch-1"],
  ["switch-2"],
  ["array"],
  ["manager"],
];
const LAYOUTS = {
  racks: {
    domains: "rack: {count: 2, needs: switch}, switch: {per: rack}, array: {}",
    hosts: "count: 4, in: {rack-1: 2, rack-2: 2}",
    faults: FAULTS_IN_RACKS,
    sizes: [2, 3],
  },
  // Without one of three faults, another side may own the data. Attribution does not follow that other history.
  "two sites": {
    sizes: [2],
    domains:
      "site: 2, array: {per: site}, third: {kind: site}, metro: {between: site}, wan: {between: [site, third]}",
    hosts: "count: 6, in: {site-1: 3, site-2: 3}",
    faults: [
      "h-1",
      "h-2",
      "h-3",
      "h-4",
      "site-1",
      "site-2",
      "third",
      "metro",
      "wan-1",
      "wan-2",
      "array-1",
      "array-2",
    ].map((part) => [part]),
  },
};

function scenarioOf([platform, storage, layout = "racks"], faults, recovery) {
  const script = faults.map(
    ({ part, effect, from, to }) =>
      `{at: ${from}h, fail: ${part}, ${effect ? `effect: ${effect}, ` : ""}for: ${to - from}h}`,
  );
  return `
horizon: 1d
only: script
domains: {${LAYOUTS[layout].domains}, uplink: {}}
clusters:
  c:
    platform: ${platform}
    management: manager
    spare: 0
    diskTimeout: never
    ${recovery}
    storage: ${STORAGES[storage]}
    hosts: {h: {${LAYOUTS[layout].hosts}}}
    instances: {vm: {in: {h-1: 1}}}
services: {app: {needs: vm}, manager: {needs: uplink}}
script: [${script.join(", ")}]`;
}

/** Removes random start failures, which each rerun would sample differently. */
function withoutStuckStarts(model) {
  return { ...model, groups: model.groups.map((group) => ({ ...group, startFailures: [] })) };
}

/** Lets every machine start at once, so that an outage ends with its faults. */
function withInstantStarts(model) {
  const none = fixed(0);
  const recovery = {
    by: "nobody",
    restartOnReturn: true,
    resumedWithin: 0,
    handling: none,
    preparation: none,
    managementBackAfter: none,
    podRemoval: none,
    enabling: none,
    operator: none,
    whenSilent: "leave",
    attempts: [],
  };
  return {
    ...model,
    hosts: model.hosts.map((host) => ({ ...host, boot: none })),
    groups: model.groups.map((group) => ({ ...group, start: none })),
    domains: model.domains.map((domain) => ({ ...domain, start: undefined })),
    clusters: model.clusters.map((cluster) => ({
      ...cluster,
      recovery: { ...cluster.recovery, ...recovery },
    })),
    stores: model.stores.map((store) => ({ ...store, resync: none, peering: none, backfillAfter: Infinity })),
  };
}

/** Returns the outages of app as pairs of times, their total, and the credit of each fault. */
function outcomeOf(site, faults, isRecovered) {
  const text = scenarioOf(site, faults, isRecovered ? "" : "recovery: none");
  const model = withoutStuckStarts(modelFor(text, isRecovered ? {} : { change: withInstantStarts }));
  const { outages, parts } = simulate(model, 1);
  const names = allComponentNames(model).map((name) =>
    name.replace(/^c\//, "").replace("h-0", "h-").replace("vm-1", "vm"),
  );
  const spans = [...outages.service.keys()]
    .filter((row) => outages.service[row] === 0)
    .map((row) => [outages.start_s[row], outages.start_s[row] + outages.duration_s[row]]);
  const creditOf = ({ part }) =>
    parts.critical_s.find((_, row) => parts.service[row] === 0 && names[parts.part[row]] === part) ?? 0;
  return {
    spans,
    downtime: spans.reduce((sum, [from, to]) => sum + to - from, 0),
    credits: faults.map(creditOf),
  };
}

/** Draws sets of faults on different components. No two begin or end at the same time. */
function faultSets(site) {
  const { faults, sizes } = LAYOUTS[site[2] ?? "racks"];
  const random = seedrandom(`${site}`);
  const shuffled = (items) =>
    items
      .map((item) => [random(), item])
      .sort(([a], [b]) => a - b)
      .map(([, item]) => item);
  return Array.from({ length: cases(80) }, (_, i) => {
    const distinct = shuffled(faults).filter(
      ([part], at, all) => all.findIndex(([other]) => other === part) === at,
    );
    const [starts, ends] = [shuffled([1, 2, 3]), shuffled([5, 6, 7])];
    return distinct
      .slice(0, sizes[i % sizes.length])
      .map(([part, effect], at) => ({ part, effect, from: starts[at], to: ends[at] }));
  });
}

/** The restart after the end of `faults` does not count as covered, because it depends on what crashed. */
function withoutRestarts(spans, faults) {
  const last = Math.max(...faults.map(({ to }) => to * HOUR));
  return spans.map(([start, end]) => {
    const ends = faults.map(({ to }) => to * HOUR).filter((time) => time > start && time <= end);
    return [start, ends.length > 0 ? Math.max(...ends) : Math.min(end, last)];
  });
}

function overlapOf(some, others) {
  const lengths = some.flatMap(([a, b]) =>
    others.map(([c, d]) => Math.max(0, Math.min(b, d) - Math.max(a, c))),
  );
  return lengths.reduce((sum, length) => sum + length, 0);
}

const textOf = (faults) =>
  faults.map(({ part, effect = "", from, to }) => `${part} ${effect} ${from}-${to}`).join(", ");

test.each([...SITES, ...STRETCHED_SITES])(
  "on %s with %s and no recovery, each credit is what a rerun saves",
  (...site) => {
    const wrong = [];
    let credited = 0;
    for (const faults of faultSets(site)) {
      const { downtime, credits } = outcomeOf(site, faults, false);
      for (const [i, credit] of credits.entries()) {
        const saved = downtime - outcomeOf(site, faults.toSpliced(i, 1), false).downtime;
        if (saved > 0) credited++;
        if (Math.abs(credit - saved) > 1e-6)
          wrong.push(`${textOf(faults)}: ${faults[i].part} has ${credit} for ${saved}`);
      }
    }
    expect(wrong).toEqual([]);
    expect(credited).toBeGreaterThan(25);
  },
);

test.each(SITES)("on %s with %s and recovery, a fault that another covers gets no credit", (...site) => {
  const wrong = [];
  let covered = 0;
  for (const faults of faultSets(site)) {
    const { credits, spans: all, downtime } = outcomeOf(site, faults, true);
    for (const [i, { part, from, to }] of faults.entries()) {
      const others = faults.toSpliced(i, 1);
      const { spans } = outcomeOf(site, others, true);
      if (!spans.some(([start, end]) => start < from * HOUR && end > to * HOUR)) continue;
      const uncovered = downtime - overlapOf(all, withoutRestarts(spans, others));
      if (uncovered < 1e-6) covered++;
      if (credits[i] > uncovered + 1e-6)
        wrong.push(`${textOf(faults)}: ${part} has ${credits[i]} for ${uncovered}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(covered).toBeGreaterThan(2);
});

const STRETCHED = {
  vsan: "{vsan: {apart: site, witness: third, preferred: site-2}}",
  mirror: "{mirrored: {arrays: array, witness: third, preferred: site-1, pause: 0s, takeover: never}}",
};

function stretchedModel(kind, home, script) {
  return modelFor(
    `
horizon: 3d
only: script
domains:
  site: 2
  array: {per: site}
  third: {kind: site}
  metro: {between: site}
  wan: {between: [site, third]}
clusters:
  c:
    platform: vsphere
    management: none
    recovery: none
    storage: ${STRETCHED[kind]}
    hosts: {h: {count: 4, in: site}}
    instances: {vm: {in: ${home}, diskTimeout: never}}
services: {app: {needs: vm}}
script: [${script.join(", ")}]`,
    { change: withInstantStarts },
  );
}

function creditedHours(model, names) {
  const { parts } = simulate(withoutStuckStarts(model), 1);
  const all = allComponentNames(model);
  const rowOf = (name) => parts.part.findIndex((part, row) => parts.service[row] === 0 && all[part] === name);
  return names.map((name) => (parts.critical_s[rowOf(name)] ?? 0) / HOUR);
}

// The witness is down throughout. The site fails at 12 h, and the link at 15 h.
test.each([
  ["vsan", 7, 9, [12, 3, 5]],
  ["vsan", 10, 4, [10, 6, 0]],
  ["mirror", 7, 9, [12, 3, 5]],
  ["mirror", 10, 4, [10, 6, 0]],
])("a stretched %s without a site for %d h and a link for %d h credits %j", (kind, site, link, hours) => {
  const model = stretchedModel(kind, "site-2", [
    "{at: 10h, fail: third, for: 20h}",
    `{at: 12h, fail: site-1, for: ${site}h}`,
    `{at: 15h, fail: metro, for: ${link}h}`,
  ]);
  expect(creditedHours(model, ["third", "site-1", "metro"])).toEqual(hours);
});

// Site 1 misses writes from 10 h, and returns at 14 h. Site 2, which has the only current data, fails at 12 h.
test.each(["vsan", "mirror"])("a stale side of a stretched %s shares the credit with the owner", (kind) => {
  const script = ["{at: 10h, fail: site-1, for: 4h}", "{at: 12h, fail: site-2, for: 8h}"];
  const model = stretchedModel(kind, "site-1", script);
  expect(creditedHours(model, ["site-1", "site-2"])).toEqual([10, 6]);
});

// The node fails from 2 h to 12 h, and the API from 1 h to 10 h.
test.each([
  ["Deployment", 8],
  ["StatefulSet", 0],
])("a %s's pod that cannot be evicted credits the Kubernetes API with %d h", (kind, hours) => {
  const model = modelFor(
    `
horizon: 1d
only: script
domains: {masters: {kind: software}}
clusters:
  k8s:
    platform: kubernetes
    management: api
    hosts: {node: {count: 3}}
    instances: {web: {kind: ${kind}, in: {node-01: 1}}}
services: {app: {needs: web}, api: {needs: masters}}
script: [{at: 1h, fail: masters, for: 9h}, {at: 2h, fail: node-01, for: 10h}]`,
    {},
  );
  expect(creditedHours(model, ["masters"])).toEqual([hours]);
});
