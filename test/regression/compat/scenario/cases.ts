/** Changes to fixtures/site.yaml that together set every key of the language of 0.1.0. record.ts records what 0.1.0 makes of them. */

type Changes = Record<string, unknown>;

export interface Case {
  /** The path of the setting. */
  readonly path: string;
  readonly value: unknown;
  /** Changes that the setting needs in order to be valid, or to matter. They are part of what it is compared with. */
  readonly given: Changes;
}

/** A case for each entry, below a path. */
function each(at: string, values: Changes, given: Changes = {}): Case[] {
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

/** Whole failures that both hosts and domains can have. */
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

function failureCases(at: string, ofHosts: boolean, given: Changes = {}): Case[] {
  const base = { mtbf: "3y", mttr: "1h" };
  const variations = [...SHARED.map((commonCause) => ({ commonCause })), ...(ofHosts ? HOST_FAILURES : [])];
  return [...FAILURES, ...variations.map((one) => ({ ...base, ...one }))].flatMap((value) =>
    each(at, { wear: value }, given),
  );
}

function hostCases(at: string, given: Changes = {}): Case[] {
  const ageing = { wear: { ageing: { steps: [{ until: "1y", mtbf: "1y" }, { mtbf: "9y" }] }, mttr: "1h" } };
  return [
    ...each(
      at,
      { count: 5, cores: 24, memory: "256GiB", reserved: { cores: 0.5, memory: "100MiB" }, numaNodes: 2 },
      given,
    ),
    ...each(
      at,
      { hugePages: "200MiB", network: "25Gbps", otherTraffic: "40%", storageNetwork: "40Gbps", cpuClass: 2 },
      given,
    ),
    ...each(
      at,
      { boot: HOURS, in: ["rack-1", "filer", { of: ["feed-1", "feed-2"], atLeast: 2, after: "5m" }] },
      given,
    ),
    ...each(at, { age: "2y" }, { ...given, [`${at}.failures`]: ageing }),
    ...each(at, { failures: { from: "microsoft-servers-2010", disk: { diskLoss: "10%" } } }, given),
    ...failureCases(`${at}.failures`, true, { ...given, [`${at}.failures`]: {} }),
  ];
}

function instanceCases(at: string, given: Changes = {}): Case[] {
  // A hosted control plane had to state all of its demand, or none of it.
  const whole = { mean: "30%", daily: "40%", peak: "14h", noise: "20%", correlation: "90%" };
  const demand = at.startsWith("hosted") ? { [`${at}.demand`]: whole } : {};
  return [
    ...each(
      at,
      { cpu: 3, memory: "3GB", pool: "gold", "reservation.cpu": "500MHz", "reservation.memory": "1GB" },
      given,
    ),
    ...each(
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
    ...each(
      at,
      { accessMode: "ReadWriteOnce", eviction: "restart", dedicatedCpu: true, hugePages: true },
      given,
    ),
    ...each(at, { dirtyRate: "7MB/s", workingSet: "1GB" }, given),
    ...each(at, { cpuClass: 2 }, { ...given, [`${PROD}.hosts.cpuClass`]: 2 }),
    ...each(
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
  ...each("", {
    name: "other",
    title: "A title",
    horizon: "40d",
    warmUp: "1d",
    replications: 7,
    demandStep: "5m",
  }),
  ...each("", { randomFaults: false, "crews.engineers.size": 5 }),

  ...each(
    "domains.rack",
    { level: "switch", count: 4, effect: "cut-off", after: HOURS },
    { "domains.rack.in": [] },
  ),
  ...each("domains.rack", {
    count: 1,
    in: ["hall-2", { of: ["feed"], atLeast: 1, after: "10m" }],
    failures: "google-cluster-year",
  }),
  ...each(
    "domains.rack.slow",
    { network: "10%", cpu: "20%", pause: "3s" },
    { "domains.rack.effect": "slow", "domains.rack.slow": {} },
  ),
  ...each("domains.rack", { effect: "partition" }, { "domains.rack.failures": null }),
  ...each(
    "domains.rack",
    { age: "2y" },
    { "domains.rack.failures.outage": { ageing: { afr: ["1%", "2%"] }, mttr: "1h" } },
  ),
  ...each("domains.rack", { failures: { from: "google-cluster-year", outage: { mttr: "9h" } } }),
  ...failureCases("domains.rack.failures", false),
  ...DISTRIBUTIONS.flatMap((repair) =>
    each(
      "domains.filer.failures.outage",
      { repair },
      { "domains.filer.failures.outage": { mtbf: "9y", repair: "1m" } },
    ),
  ),

  ...each(
    PROD,
    { platform: "nutanix", management: "api", "pools.gold.shares": 700 },
    { [`${PROD}.hosts.cores`]: 32 },
  ),
  ...each("clusters.edge", { evc: true }, { [`${RIGHT}.cpuClass`]: 3 }),
  ...each(`${PROD}.pools.gold.reservation`, { cpu: "2GHz", memory: "1GB" }),
  ...hostCases(`${PROD}.hosts`),
  ...hostCases(RIGHT),
  ...each(`${PROD}.hosts`, { clock: "2GHz" }, { [`${PROD}.instances.worker.reservation.cpu`]: "3GHz" }),
  ...each(
    RIGHT,
    { clock: "2GHz" },
    {
      "clusters.edge.hosts.clock": "3GHz",
      "clusters.edge.instances.agent": { reservation: { cpu: "1GHz" } },
    },
  ),
  ...each(RIGHT, { joins: "9d" }),
  ...each("clusters.edge", { hosts: { instances: "prod/worker", failures: {} } }),
  ...each("clusters.edge.hosts", {
    in: ["rack"],
    "groups.right": { instances: ["prod/worker", "prod/batch"], failures: {} },
  }),
  ...each("clusters.edge.hosts.failures.crash", { commonCause: { beta: "20%" } }),
  ...each(`${PROD}.hosts.failures.crash`, { commonCause: { beta: "20%", among: "hall" } }),

  ...each(`${PROD}.instances.worker`, {
    count: 4,
    shares: 300,
    workingSet: "70%",
    storage: "local",
    priority: "high",
  }),
  ...instanceCases(`${PROD}.instances.worker`),

  ...each(`${PROD}.rules`, {
    both: { separate: ["worker", "batch"] },
    single: { separate: ["worker-1", "etcd-node-2"], over: "hall", strength: "should" },
    near: { together: ["worker", "batch"] },
    placed: { pin: ["worker", "batch"], to: ["rack-1", "host-04"] },
    wished: { pin: ["worker"], to: ["hall-2"], strength: "should" },
    even: { spread: ["worker"], over: "rack", maxSkew: 2 },
    racks: { separate: ["etcd-node"], over: "rack", strength: "should" },
  }),
  ...each(`${PROD}.storage.vsan`, {
    replicas: 1,
    witnesses: 2,
    need: 1,
    pause: HOURS,
    rebuildAfter: "7m",
    resync: HOURS,
  }),
  ...each(`${PROD}.storage.vsan`, {
    rebuildAfterDiskLoss: "9m",
    rebuildBandwidth: "1Gbps",
    rebuildsPerHost: 7,
    restore: HOURS,
  }),
  ...each(
    `${PROD}.storage.vsan`,
    { layout: "spread", over: "rack" },
    { [`${PROD}.storage.vsan.witnesses`]: 0 },
  ),
  ...each(`${PROD}.storage`, { second: { replicas: 1 } }),
  ...each(
    `${PROD}.storage.second`,
    { replicas: 1 },
    { [`${PROD}.storage.second`]: { replicas: 2 }, [`${PROD}.instances.worker.storage`]: "second" },
  ),
  ...each(`${PROD}.storage`, { vsan: { domain: "filer" } }),

  ...each(`${PROD}.recovery`, { method: "masakari" }, OPENSTACK),
  ...each(`${PROD}.recovery`, {
    detection: "none",
    by: "operator",
    deadAfter: HOURS,
    primaryLostAfter: HOURS,
    managementGrace: "7s",
  }),
  ...each(`${PROD}.recovery`, {
    managementBackAfter: HOURS,
    whenSilent: "fence",
    fencing: HOURS,
    selfFenceAfter: "7s",
    minHealthy: "7%",
  }),
  ...each(`${PROD}.recovery`, {
    preparation: HOURS,
    isolationResponse: "power-off",
    isolatedAfter: HOURS,
    primaryIsolatedAfter: HOURS,
  }),
  ...each(`${PROD}.recovery`, {
    isolationDelay: HOURS,
    shutDown: HOURS,
    concurrencyPerHost: 7,
    concurrencyPerLostHost: 7,
    handling: HOURS,
  }),
  ...each(`${PROD}.recovery`, {
    attempts: ["1m", "7m"],
    operator: HOURS,
    whenNoRoom: "operator",
    respectSeparation: true,
  }),
  ...each(`${PROD}.recovery`, {
    needsManagement: true,
    restartOnReturn: false,
    storageLoss: "restart",
    storageLossAfter: HOURS,
    returnsHome: true,
  }),
  ...each("clusters.edge.recovery", { by: "automatic" }),
  ...each(`${PROD}.admission`, { policy: "slots", hosts: 2, slotCpu: "1GHz", slotMemory: "7GB" }),
  ...each(`${PROD}.admission`, { hosts: 2 }, OPENSTACK),
  ...each(`${PROD}.placement`, {
    strategy: "weighers",
    cpuOvercommit: 7,
    memoryOvercommit: 2,
    memoryWeight: 2,
    cpuWeight: -1,
    softRuleWeight: 0,
  }),
  ...each(`${PROD}.migration`, {
    enabled: false,
    perHost: 7,
    outboundPerHost: 7,
    perNetwork: 7,
    perCluster: 7,
    streamBandwidth: "7Gbps",
  }),
  ...each(`${PROD}.migration`, {
    downtimeTarget: "7s",
    switchoverLimit: "7s",
    overhead: HOURS,
    whenNotConverging: "abort",
    progressTimeout: "7m",
  }),
  ...each(`${PROD}.migration`, {
    timeoutPerByte: "7s/GiB",
    timeoutLeastMemory: "7GB",
    timeoutAction: "pause",
  }),
  ...each(`${PROD}.rebalancing`, {
    enabled: false,
    strategy: "deviation",
    threshold: 5,
    deviation: "7%",
    above: "70%",
    below: "7%",
  }),
  ...each(`${PROD}.rebalancing`, {
    repairsRules: false,
    interval: "7m",
    stability: "7m",
    migrationCpu: 7,
    movesPerRun: 7,
  }),
  ...each(`${PROD}.maintenance`, {
    every: "7d",
    first: "1d",
    concurrent: 2,
    work: HOURS,
    whenBlocked: "power-off",
    retryAfter: "7m",
  }),
  ...each(`${PROD}.maintenance`, { retries: 7, pauseWhenDegraded: false, keepsVolumes: false }),
  ...each("clusters.edge.maintenance", { first: "2d", work: HOURS }),
  ...each(`${PROD}.maintenance`, {
    badPatch: { probability: "2%", failure: "crash", after: HOURS, share: "50%", noticed: HOURS },
  }),
  ...["host", "another-host"].flatMap((of) =>
    each(`${PROD}.maintenance`, { mistake: { probability: "1%", failure: "crash", of } }),
  ),
  ...each(`${PROD}.maintenance`, { mistake: { probability: "1%", failure: "outage", of: "feed-2" } }),
  ...each(`${PROD}.proactive`, { mode: "mixed", delay: HOURS }),

  ...each("hostedControlPlanes", { tenant: TENANTS }),
  ...each("hostedControlPlanes", { guest: { ...TENANTS, count: 1 } }, HOSTED),
  ...each(
    "hostedControlPlanes.tenant",
    { count: 3, "etcd.members": 1, "api.count": 2, to: ["hall"], objective: "99%", precision: "7%" },
    HOSTED,
  ),
  ...each("hostedControlPlanes.tenant.spread", { strength: "should", maxSkew: 2 }, HOSTED),
  ...each(
    "hostedControlPlanes.tenant.spread",
    { over: "rack" },
    { ...HOSTED, "hostedControlPlanes.tenant.spread.maxSkew": 1 },
  ),
  ...instanceCases("hostedControlPlanes.tenant.etcd", HOSTED),
  ...instanceCases("hostedControlPlanes.tenant.api", HOSTED),

  ...each("commonCauses", {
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
  ].flatMap((script) => each("", { script })),
  ...each("traces", {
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
  ...each(
    "traces.log",
    {
      from: "2026-01-01",
      until: "2026-02-15",
      map: { "rack-2": "rack-1", gone: "feed-1" },
      mode: "bootstrap",
    },
    { "traces.log": TRACE },
  ),
  ...each("traces.log", { block: "3d" }, { "traces.log": { ...TRACE, mode: "bootstrap" } }),
  ...each("traces", { second: TRACE }, { "traces.log": TRACE, script: [{ at: "1d", fail: "rack-1" }] }),

  ...each("quorums.etcd", {
    members: [{ instances: "prod/worker" }, { hosts: "edge" }],
    electionTimeout: "7s",
    heartbeat: "7ms",
  }),
  ...each("quorums.etcd", { settle: HOURS, voteWindow: "7ms", replacement: HOURS, restore: HOURS }),
  ...each("quorums", { unused: { members: { hosts: "edge/right" } } }),
  ...each("services.shop", { objective: "99%", precision: "7%" }),
  ...[
    [{ quorum: "etcd" }, { hosts: "edge", atLeast: "60%" }],
    [{ domain: "feed", atLeast: 1 }, { service: "api" }],
    [{ services: ["api"] }, { instances: "prod/batch" }],
  ].flatMap((requires) => each("services.shop", { requires })),

  ...each(
    "cost",
    {
      period: "5y",
      "items.servers.amount": "9 kUSD",
      "items.servers.count": 2.5,
      "items.servers.optional": true,
    },
    { cost: COST },
  ),
  ...each("cost.downtime", { shop: "10 kUSD/h" }, { cost: COST }),
];
