/** The starter scenarios that `quorate init --platform` writes. Each one runs without changes. */
import type { Platform } from "../../catalog/platforms/index.ts";
import { KUBERNETES_STARTER_BODY } from "./kubernetes-site.ts";

interface StarterSite {
  /**
   * False if the starter scenario describes a standalone machine. By default, it describes racks with one
   * switch each.
   */
  readonly hasRacks?: false;
  /** The name of the shared storage that the hosts depend on, if there is any. */
  readonly storage?: string;
  readonly hosts: string;
  readonly instances: readonly string[];
  readonly services: readonly string[];
  /** The YAML of a variant, which gives `quorate compare` an alternative to the starter design. */
  readonly variant: string;
}

const KUBERNETES = [
  "kubernetes-api: {quorum: {etcd: control-plane}, needs: uplink, objective: 99.9%, failures: software-default}",
  "capacity: {needs: [80% of worker, uplink]}",
];

const VIRTUAL: StarterSite = {
  storage: "array",
  hosts: "host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}",
  instances: [
    "control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host, failures: software-default}",
    "worker: {count: 24, cpu: 8, memory: 32GB, failures: software-default}",
  ],
  services: KUBERNETES,
  variant: "two-hosts-less: {clusters.prod.hosts.host.count: 10}",
};

/**
 * The example infrastructure of the starter scenario, for each platform that cannot use the default
 * (`VIRTUAL`). Platforms with disks on the hosts have no storage array, and those without a hypervisor have
 * no VMs.
 */
const OTHERS: Readonly<Record<string, StarterSite>> = {
  harvester: { ...VIRTUAL, storage: undefined },
  nutanix: { ...VIRTUAL, storage: undefined },
  "bare-metal": {
    hosts: "host: {count: 12, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}",
    instances: [
      "control-plane: {count: 3, cpu: 32, memory: 256GiB, priority: high, apart: host, failures: software-default}",
      "worker: {count: 8, cpu: 32, memory: 256GiB, failures: software-default}",
    ],
    services: KUBERNETES,
    variant: "spare-host: {clusters.prod.spare.dedicated: 1, clusters.prod.recovery: people}",
  },
  kind: {
    hasRacks: false,
    hosts: "laptop: {}",
    instances: ["control-plane: {cpu: 2, memory: 4GiB}", "worker: {count: 2, cpu: 2, memory: 4GiB}"],
    services: ["kubernetes-api: {quorum: {etcd: control-plane}}", "workers: {needs: all of worker}"],
    variant: "no-reboots: {clusters.prod.hosts.laptop.failures: none}",
  },
  plain: {
    hosts: "machine: {count: 3, in: rack, failures: hypervisor-host-default}",
    instances: [],
    services: ["two-of-three: {needs: [2 of machine, uplink], objective: 99.9%}"],
    variant:
      "five: {clusters.prod.hosts.machine.count: 5, services.two-of-three.needs: [3 of machine, uplink]}",
  },
};

/**
 * The YAML of a group of dedicated controller hosts, for platforms that run no instances on their
 * controllers.
 */
const CONTROLLERS = "controllers: {count: 3, in: rack}, ";

const RACKS = `# Failure domains and shared components.
domains:
  site: {failures: uptime-survey-2024}
  uplink: {failures: network-2011}
  rack: {count: 3, in: site, needs: switch}
  switch: {count: 3, in: rack}`;

const PATCHES = `# Planned maintenance.
changes: {patches: {to: prod, every: 30d}}`;

const OPERATIONS = `# The on-call team, with its response times during and outside working hours.
people: {engineers: {count: 2, hours: Mon..Fri 08:00..18:00, response: 10m, onCall: {median: 30m, p95: 4h}}}
# Planned maintenance and rollouts.
changes:
  patches: {to: prod, every: 30d, hours: Mon..Fri 22:00..04:00}
  upgrades: {to: kubernetes-api, every: 14d, hours: Tue..Thu 10:00..16:00, failures: software-default}`;

const SOFTWARE_NOTE = `# \`failures: software-default\` adds software failures and bad changes. To
# exclude them, add \`only: infrastructure\` at the top level.`;

/** Returns the starter scenario for a platform. `file` is the file name, quoted for a shell. */
export function starterScenarioYaml(platform: Platform, file: string): string {
  const { name, title } = platform;
  const commands = [
    [`run ${file}`, "estimate availability and downtime"],
    [`compare ${file}`, "compare the variant with the baseline"],
    [`explain ${file}`, "print every value and its source"],
    [`platforms ${name}`, "print the platform's options"],
  ];
  const width = Math.max(...commands.map(([command]) => command.length));
  const site = name === "kubernetes" ? KUBERNETES_STARTER_BODY : siteText(platform);
  const lines = [
    `# ${title}`,
    "#",
    "# This starter scenario runs without changes. Edit it to describe your own",
    "# infrastructure. Anything you omit has a default, including hardware failures.",
    site.includes("software-default") && SOFTWARE_NOTE,
    "#",
    ...commands.map(([command, purpose]) => `#   quorate ${command.padEnd(width)}   ${purpose}`),
    "#",
    name !== "plain" && "platformSoftware: true  # faults of management planes and storage software",
    site,
  ];
  return `${lines.filter(Boolean).join("\n")}\n`;
}

/** Returns the body of the starter scenario for a platform that runs VMs or whole machines. */
function siteText({ name, management }: Platform): string {
  const { hasRacks = true, storage, hosts, instances, services, variant } = OTHERS[name] ?? VIRTUAL;
  const lines = [
    hasRacks && RACKS,
    storage !== undefined && `  ${storage}: {in: site}`,
    instances.length === 0 ? "# Hosts." : "# Hosts and the instances (VMs or nodes) that run on them.",
    "clusters:",
    "  prod:",
    `    platform: ${name}`,
    storage !== undefined && `    storage: ${storage}`,
    `    hosts: {${management?.controllers === "apart" ? CONTROLLERS : ""}${hosts}}`,
    instances.length > 0 && "    instances:",
    ...instances.map((group) => `      ${group}`),
    services === KUBERNETES ? OPERATIONS : PATCHES,
    '# Services whose availability is estimated. The key "objective" sets an SLO.',
    "services:",
    ...services.map((service) => `  ${service}`),
    "# An alternative design for quorate compare.",
    `variants: {${variant}}`,
  ];
  return lines.filter(Boolean).join("\n");
}
