/**
 * Changes to fixtures/site.yaml that together set every key of the scenario language of 0.1.0. record.ts
 * records how 0.1.0 compiles each of them.
 */

type Changes = Record<string, unknown>;

export interface Case {
  /** The path of the setting. */
  readonly path: string;
  readonly value: unknown;
  /**
   * Other changes that the setting needs to be valid or to have an effect. They also apply to the baseline
   * that the case is compared with.
   */
  readonly given: Changes;
}

/** Returns one case for each entry of `values`, with its key appended to the path `at`. */
function casesAt(at: string, values: Changes, given: Changes = {}): Case[] {
  return Object.entries(values).map(([key, value]) => ({
    path: at === "" ? key : `${at}.${key}`,
    value,
    given,
  }));
}

export function labelOf({ path, value, given }: Case): string {
  const platform = given["clusters.prod.platform"];
  return `${path}: ${JSON.stringify(value).replaceAll('"', "")}${platform === undefined ? "" : ` on ${platform}`}`;
}

const PROD = "clusters.prod";
const HOURS = { fixed: "5h" };

const DISTRIBUTIONS = [
  "never",
  HOURS,
  { exponential: { mean: "2h" } },
  { weibull: { shape: 2, scale: "3h" } },
  { weibull: { shape: 2, mean: "3h" } },
  { gamma: { shape: 2, scale: "3h" } },
  { gamma: { shape: 2, mean: "3h" } },
  { lognormal: { median: "1h", p90: "3h" } },
  { lognormal: { mean: "1h", p95: "3h" } },
  { lognormal: { mean: "1h", cv: "500%" } },
  { uniform: { min: "1m", max: "1h" } },
  { empirical: { values: ["1h", "3h"] } },
  { empirical: { file: "outages.csv", column: "minutes", unit: "m" } },
  { hazard: { steps: [{ until: "1h", rate: "0/h" }, { until: "2h", rate: "2/h" }, { mtbf: "9h" }] } },
  {
    mixture: [
      { weight: 1, fixed: "1h" },
      { weight: 1, exponential: { mean: "2h" } },
      { weight: 1, fixed: "3h" },
    ],
  },
];

/** Complete failure modes that are valid for both hosts and domains. */
const FAILURES = [
  { mtbf: "3y", mttr: "1h", units: 4, crew: "engineers" },
  { afr: "5%", repair: HOURS },
  { fit: 2000, mttr: "1h" },
  { lifetime: { weibull: { shape: 2, mean: "1y" } }, mttr: "1h" },
  { ageing: { afr: ["5%", "9%"] }, mttr: "1h" },
  { ageing: { steps: [{ until: "1y", rate: "0.5/y" }, { mtbf: "9y" }] }, units: 2, mttr: "1h" },
  {
    mtbf: "3y",
    mttr: "1h",
    commonCause: { shocks: { mtbf: "5y", probability: "30%", lethal: { mtbf: "50y" } } },
  },
];
const SHARED = [{ beta: "10%" }, { alpha: ["90%", "10%"] }, { mgl: ["10%"], among: "all" }];
const HOST_FAILURES = [
  { effect: "isolate", diskLoss: "20%" },
  { diskLoss: "50%" },
  { effect: "slow", slow: { network: "50%", cpu: "40%", pause: "2s" } },
  { warning: { share: "50%", ahead: { uniform: { min: "1h", max: "2h" } }, severity: "moderate" } },
];

function failureCases(at: string, isForHosts: boolean, given: Changes = {}): Case[] {
  const base = { mtbf: "3y", mttr: "1h" };
  const variations = [
    ...SHARED.map((commonCause) => ({ commonCause })),
    ...(isForHosts ? HOST_FAILURES : []),
  ];
  return [...FAILURES, ...variations.map((variation) => ({ ...base, ...variation }))].flatMap((value) =>
    casesAt(at, { wear: value }, given),
  );
}

function hostCases(at: string, given: Changes = {}): Case[] {
  const ageing = { wear: { ageing: { steps: [{ until: "1y", mtbf: "1y" }, { mtbf: "9y" }] }, mttr: "1h" } };
  return [
    ...casesAt(
      at,
      { count: 5, cores: 24, memory: "256GiB", reserved: { cores: 0.5, memory: "100MiB" }, numaNodes: 2 },
      given,
    ),
    ...casesAt(
      at,
      { hugePages: "200MiB", network: "25Gbps", otherTraffic: "40%", storageNetwork: "40Gbps", cpuClass: 2 },
      given,
    ),
    ...casesAt(
      at,
      { boot: HOURS, in: ["rack-1", "filer", { of: ["feed-1", "feed-2"], atLeast: 2, after: "5m" }] },
      given,
    ),
    ...casesAt(at, { age: "2y" }, { ...given, [`${at}.failures`]: ageing }),
    ...casesAt(at, { failures: { from: "microsoft-servers-2010", disk: { diskLoss: "10%" } } }, given),
    ...failureCases(`${at}.failures`, true, { ...given, [`${at}.failures`]: {} }),
  ];
}

function instanceCases(at: string, given: Changes = {}): Case[] {
  // In 0.1.0, a hosted control plane had to set either all keys of `demand` or none.
  const fullDemand = { mean: "30%", daily: "40%", peak: "14h", noise: "20%", correlation: "90%" };
  const demand = at.startsWith("hosted") ? { [`${at}.demand`]: fullDemand } : {};
  return [
    ...casesAt(
      at,
      { cpu: 3, memory: "3GB", pool: "gold", "reservation.cpu": "500MHz", "reservation.memory": "1GB" },
      given,
    ),
    ...casesAt(
      at,
      {
        "limit.cpu": 1,
        shares: "high",
        priority: "disabled",
        start: HOURS,
        storage: "ephemeral",
        disk: "7GB",
      },
      given,
    ),
    ...casesAt(
      at,
      { accessMode: "ReadWriteOnce", eviction: "restart", dedicatedCpu: true, hugePages: true },
      given,
    ),
    ...casesAt(at, { dirtyRate: "7MB/s", workingSet: "1GB" }, given),
    ...casesAt(at, { cpuClass: 2 }, { ...given, [`${PROD}.hosts.cpuClass`]: 2 }),
    ...casesAt(
      `${at}.demand`,
      { mean: "90%", daily: "0%", peak: "3h", noise: "5%", correlation: "10%" },
      { ...given, ...demand },
    ),
  ];
}

const TENANTS = {
  count: 2,
  cluster: "prod",
  etcd: { cpu: 2, memory: "2GB" },
  api: { cpu: 2, memory: "2GB" },
};
const HOSTED = { "hostedControlPlanes.tenant": TENANTS };
const TRACE = { file: "outages.csv", component: "what", start: "went", end: "came" };
const COST = { period: "30d", items: { servers: { amount: "5 kUSD/y" } } };
const CAUSE = { hits: { cluster: "prod", failure: "crash" } };
const RIGHT = "clusters.edge.hosts.groups.right";
const OPENSTACK = { [`${PROD}.platform`]: "openstack", [`${PROD}.management`]: "api" };

export const CASES: readonly Case[] = [
  ...casesAt("", {
    name: "other",
    title: "A title",
    horizon: "40d",
    warmUp: "1d",
    replications: 7,
    demandStep: "5m",
  }),
  ...casesAt("", { randomFaults: false, "crews.engineers.size": 5 }),

  ...casesAt(
    "domains.rack",
    { level: "switch", count: 4, effect: "cut-off", after: HOURS },
    { "domains.rack.in": [] },
  ),
  ...casesAt("domains.rack", {
    count: 1,
    in: ["hall-2", { of: ["feed"], atLeast: 1, after: "10m" }],
    failures: "google-cluster-year",
  }),
  ...casesAt(
    "domains.rack.slow",
    { network: "10%", cpu: "20%", pause: "3s" },
    { "domains.rack.effect": "slow", "domains.rack.slow": {} },
  ),
  ...casesAt("domains.rack", { effect: "partition" }, { "domains.rack.failures": null }),
  ...casesAt(
    "domains.rack",
    { age: "2y" },
    { "domains.rack.failures.outage": { ageing: { afr: ["1%", "2%"] }, mttr: "1h" } },
  ),
  ...casesAt("domains.rack", { failures: { from: "google-cluster-year", outage: { mttr: "9h" } } }),
  ...failureCases("domains.rack.failures", false),
  ...DISTRIBUTIONS.flatMap((repair) =>
    casesAt(
      "domains.filer.failures.outage",
      { repair },
      { "domains.filer.failures.outage": { mtbf: "9y", repair: "1m" } },
    ),
  ),

  ...casesAt(
    PROD,
    { platform: "nutanix", management: "api", "pools.gold.shares": 700 },
    { [`${PROD}.hosts.cores`]: 32 },
  ),
  ...casesAt("clusters.edge", { evc: true }, { [`${RIGHT}.cpuClass`]: 3 }),
  ...casesAt(`${PROD}.pools.gold.reservation`, { cpu: "2GHz", memory: "1GB" }),
  ...hostCases(`${PROD}.hosts`),
  ...hostCases(RIGHT),
  ...casesAt(`${PROD}.hosts`, { clock: "2GHz" }, { [`${PROD}.instances.worker.reservation.cpu`]: "3GHz" }),
  ...casesAt(
    RIGHT,
    { clock: "2GHz" },
    {
      "clusters.edge.hosts.clock": "3GHz",
      "clusters.edge.instances.agent": { reservation: { cpu: "1GHz" } },
    },
  ),
  ...casesAt(RIGHT, { joins: "9d" }),
  ...casesAt("clusters.edge", { hosts: { instances: "prod/worker", failures: {} } }),
  ...casesAt("clusters.edge.hosts", {
    in: ["rack"],
    "groups.right": { instances: ["prod/worker", "prod/batch"], failures: {} },
  }),
  ...casesAt("clusters.edge.hosts.failures.crash", { commonCause: { beta: "20%" } }),
  ...casesAt(`${PROD}.hosts.failures.crash`, { commonCause: { beta: "20%", among: "hall" } }),

  ...casesAt(`${PROD}.instances.worker`, {
    count: 4,
    shares: 300,
    workingSet: "70%",
    storage: "local",
    priority: "high",
  }),
  ...instanceCases(`${PROD}.instances.worker`),

  ...casesAt(`${PROD}.rules`, {
    both: { separate: ["worker", "batch"] },
    single: { separate: ["worker-1", "etcd-node-2"], over: "hall", strength: "should" },
    near: { together: ["worker", "batch"] },
    placed: { pin: ["worker", "batch"], to: ["rack-1", "host-04"] },
    wished: { pin: ["worker"], to: ["hall-2"], strength: "should" },
    even: { spread: ["worker"], over: "rack", maxSkew: 2 },
    racks: { separate: ["etcd-node"], over: "rack", strength: "should" },
  }),
  ...casesAt(`${PROD}.storage.vsan`, {
    replicas: 1,
    witnesses: 2,
    need: 1,
    pause: HOURS,
    rebuildAfter: "7m",
    resync: HOURS,
  }),
  ...casesAt(`${PROD}.storage.vsan`, {
    rebuildAfterDiskLoss: "9m",
    rebuildBandwidth: "1Gbps",
    rebuildsPerHost: 7,
    restore: HOURS,
  }),
  ...casesAt(
    `${PROD}.storage.vsan`,
    { layout: "spread", over: "rack" },
    { [`${PROD}.storage.vsan.witnesses`]: 0 },
  ),
  ...casesAt(`${PROD}.storage`, { second: { replicas: 1 } }),
  ...casesAt(
    `${PROD}.storage.second`,
    { replicas: 1 },
    { [`${PROD}.storage.second`]: { replicas: 2 }, [`${PROD}.instances.worker.storage`]: "second" },
  ),
  ...casesAt(`${PROD}.storage`, { vsan: { domain: "filer" } }),

  ...casesAt(`${PROD}.recovery`, { method: "masakari" }, OPENSTACK),
  ...casesAt(`${PROD}.recovery`, {
    detection: "none",
    by: "operator",
    deadAfter: HOURS,
    primaryLostAfter: HOURS,
    managementGrace: "7s",
  }),
  ...casesAt(`${PROD}.recovery`, {
    managementBackAfter: HOURS,
    whenSilent: "fence",
    fencing: HOURS,
    selfFenceAfter: "7s",
    minHealthy: "7%",
  }),
  ...casesAt(`${PROD}.recovery`, {
    preparation: HOURS,
    isolationResponse: "power-off",
    isolatedAfter: HOURS,
    primaryIsolatedAfter: HOURS,
  }),
  ...casesAt(`${PROD}.recovery`, {
    isolationDelay: HOURS,
    shutDown: HOURS,
    concurrencyPerHost: 7,
    concurrencyPerLostHost: 7,
    handling: HOURS,
  }),
  ...casesAt(`${PROD}.recovery`, {
    attempts: ["1m", "7m"],
    operator: HOURS,
    whenNoRoom: "operator",
    respectSeparation: true,
  }),
  ...casesAt(`${PROD}.recovery`, {
    needsManagement: true,
    restartOnReturn: false,
    storageLoss: "restart",
    storageLossAfter: HOURS,
    returnsHome: true,
  }),
  ...casesAt("clusters.edge.recovery", { by: "automatic" }),
  ...casesAt(`${PROD}.admission`, { policy: "slots", hosts: 2, slotCpu: "1GHz", slotMemory: "7GB" }),
  ...casesAt(`${PROD}.admission`, { hosts: 2 }, OPENSTACK),
  ...casesAt(`${PROD}.placement`, {
    strategy: "weighers",
    cpuOvercommit: 7,
    memoryOvercommit: 2,
    memoryWeight: 2,
    cpuWeight: -1,
    softRuleWeight: 0,
  }),
  ...casesAt(`${PROD}.migration`, {
    enabled: false,
    perHost: 7,
    outboundPerHost: 7,
    perNetwork: 7,
    perCluster: 7,
    streamBandwidth: "7Gbps",
  }),
  ...casesAt(`${PROD}.migration`, {
    downtimeTarget: "7s",
    switchoverLimit: "7s",
    overhead: HOURS,
    whenNotConverging: "abort",
    progressTimeout: "7m",
  }),
  ...casesAt(`${PROD}.migration`, {
    timeoutPerByte: "7s/GiB",
    timeoutLeastMemory: "7GB",
    timeoutAction: "pause",
  }),
  ...casesAt(`${PROD}.rebalancing`, {
    enabled: false,
    strategy: "deviation",
    threshold: 5,
    deviation: "7%",
    above: "70%",
    below: "7%",
  }),
  ...casesAt(`${PROD}.rebalancing`, {
    repairsRules: false,
    interval: "7m",
    stability: "7m",
    migrationCpu: 7,
    movesPerRun: 7,
  }),
  ...casesAt(`${PROD}.maintenance`, {
    every: "7d",
    first: "1d",
    concurrent: 2,
    work: HOURS,
    whenBlocked: "power-off",
    retryAfter: "7m",
  }),
  ...casesAt(`${PROD}.maintenance`, { retries: 7, pauseWhenDegraded: false, keepsVolumes: false }),
  ...casesAt("clusters.edge.maintenance", { first: "2d", work: HOURS }),
  ...casesAt(`${PROD}.maintenance`, {
    badPatch: { probability: "2%", failure: "crash", after: HOURS, share: "50%", noticed: HOURS },
  }),
  ...["host", "another-host"].flatMap((of) =>
    casesAt(`${PROD}.maintenance`, { mistake: { probability: "1%", failure: "crash", of } }),
  ),
  ...casesAt(`${PROD}.maintenance`, { mistake: { probability: "1%", failure: "outage", of: "feed-2" } }),
  ...casesAt(`${PROD}.proactive`, { mode: "mixed", delay: HOURS }),

  ...casesAt("hostedControlPlanes", { tenant: TENANTS }),
  ...casesAt("hostedControlPlanes", { guest: { ...TENANTS, count: 1 } }, HOSTED),
  ...casesAt(
    "hostedControlPlanes.tenant",
    { count: 3, "etcd.members": 1, "api.count": 2, to: ["hall"], objective: "99%", precision: "7%" },
    HOSTED,
  ),
  ...casesAt("hostedControlPlanes.tenant.spread", { strength: "should", maxSkew: 2 }, HOSTED),
  ...casesAt(
    "hostedControlPlanes.tenant.spread",
    { over: "rack" },
    { ...HOSTED, "hostedControlPlanes.tenant.spread.maxSkew": 1 },
  ),
  ...instanceCases("hostedControlPlanes.tenant.etcd", HOSTED),
  ...instanceCases("hostedControlPlanes.tenant.api", HOSTED),

  ...casesAt("commonCauses", {
    storm: { mtbf: "5y", ...CAUSE, probability: "30%" },
    flood: { afr: "5%", hits: { ...CAUSE.hits, in: "hall-1" }, spread: HOURS },
    quake: { fit: 900, hits: { domain: "rack", failure: "outage" } },
    heat: { lifetime: { fixed: "20d" }, hits: { cluster: "edge", group: "right", failure: "crash" } },
    surge: { when: { domain: "feed", whenBack: "spare" }, ...CAUSE, probability: "5%" },
    load: { when: { cluster: "edge", group: "left" }, ...CAUSE, spread: HOURS },
    fire: { when: { domain: "rack", whenBack: "go-on" }, ...CAUSE, spread: HOURS },
  }),
  ...[
    [{ at: "1d", fail: ["rack-1", "prod/host-04"], for: "2h" }],
    [
      { at: "1d", fail: "prod/worker-1" },
      { at: "2d", maintain: "prod/host-01" },
    ],
    [{ at: "1d", fail: "edge/right", effect: "slow", slow: { network: "10%", cpu: "20%", pause: "3s" } }],
    [{ at: "1d", fail: "prod", losesDisks: true }],
  ].flatMap((script) => casesAt("", { script })),
  ...casesAt("traces", {
    log: TRACE,
    numbers: {
      file: "outages.csv",
      component: "what",
      start: "day",
      duration: "minutes",
      unit: "m",
      from: 0,
      until: 90_000,
    },
  }),
  ...casesAt(
    "traces.log",
    {
      from: "2026-01-01",
      until: "2026-02-15",
      map: { "rack-2": "rack-1", gone: "feed-1" },
      mode: "bootstrap",
    },
    { "traces.log": TRACE },
  ),
  ...casesAt("traces.log", { block: "3d" }, { "traces.log": { ...TRACE, mode: "bootstrap" } }),
  ...casesAt("traces", { second: TRACE }, { "traces.log": TRACE, script: [{ at: "1d", fail: "rack-1" }] }),

  ...casesAt("quorums.etcd", {
    members: [{ instances: "prod/worker" }, { hosts: "edge" }],
    electionTimeout: "7s",
    heartbeat: "7ms",
  }),
  ...casesAt("quorums.etcd", { settle: HOURS, voteWindow: "7ms", replacement: HOURS, restore: HOURS }),
  ...casesAt("quorums", { unused: { members: { hosts: "edge/right" } } }),
  ...casesAt("services.shop", { objective: "99%", precision: "7%" }),
  ...[
    [{ quorum: "etcd" }, { hosts: "edge", atLeast: "60%" }],
    [{ domain: "feed", atLeast: 1 }, { service: "api" }],
    [{ services: ["api"] }, { instances: "prod/batch" }],
  ].flatMap((requires) => casesAt("services.shop", { requires })),

  ...casesAt(
    "cost",
    {
      period: "5y",
      "items.servers.amount": "9 kUSD",
      "items.servers.count": 2.5,
      "items.servers.optional": true,
    },
    { cost: COST },
  ),
  ...casesAt("cost.downtime", { shop: "10 kUSD/h" }, { cost: COST }),
];
