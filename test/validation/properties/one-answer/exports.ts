/**
 * Writes a site of random-site.ts as the exports of each platform. A platform ignores what it cannot express.
 */
import { list } from "../../../../bench/inputs/site.ts";
import { rvtools, vm as rvtoolsVm } from "../../../behaviour/whatif/vsphere-export.ts";
import { HOST, REQUIRED, selecting, ZONE } from "../../../unit/import/manifests.ts";

const GIB = 2 ** 30;

const ruledOf = ({ vms }) => vms.filter(({ isRuled }) => isRuled);

/** RVTools does not show whether a rule is enforced, so a site with `isEnforced` has govc's output too. */
function vsphere(site) {
  const members = ruledOf(site).map(({ name }) => ({ type: "VirtualMachine", value: name }));
  const val = {
    dasConfig: {
      admissionControlEnabled: false,
      option: [{ key: "das.respectVmVmAntiAffinityRules", value: "true" }],
    },
    drsConfig: {},
    rule: [{ _typeName: "ClusterAntiAffinityRuleSpec", name: "rule", vm: members }],
  };
  return { ...rvtoolsOf(site), ...(site.isEnforced && { "prod.json": [{ name: "configurationEx", val }] }) };
}

function rvtoolsOf({ hosts, vms, rule, allowed, usedShare }) {
  const kind = { apart: "Anti Affinity", together: "Affinity" }[rule];
  const rows = vms.map(({ name, host, cpu, gib, trait, isRuled, isStopped }) =>
    rvtoolsVm(name, 0, {
      ...{
        Host: host.name,
        CPUs: cpu,
        Memory: 1024 * gib,
        Powerstate: isStopped ? "poweredOff" : "poweredOn",
      },
      ...(isRuled && kind && { "Cluster rule(s)": kind, "Cluster rule name(s)": "rule" }),
      ...(trait === "no restart" && { "HA Restart Priority": "disabled" }),
    }),
  );
  const mountedBy = (name, some) => ({
    Name: name,
    Type: "VMFS",
    Hosts: some.map((host) => host.name).join(", "),
  });
  const immovable = vms.filter(({ trait }) => trait === "immovable");
  return rvtools({
    hosts: hosts.map(({ name, threads, gib }) => ({
      Host: name,
      "# Cores": threads / 2,
      "# Memory": 1024 * gib,
    })),
    vms: rows.map((row, i) => (rule === "host" && vms[i].isRuled ? { ...row, Path: "[lun] a/a.vmx" } : row)),
    cluster: { AdmissionControlEnabled: "False" },
    vDatastore: [mountedBy("san", hosts), mountedBy("lun", allowed)],
    vMemory: rows.map(({ VM, Memory }) => ({ VM, "VM ID": VM, Consumed: usedShare * Memory })),
    ...(immovable.length > 0 && {
      vCD: immovable.map(({ name }) => ({ VM: name, Connected: "True", "Device Type": "Remote ATAPI" })),
    }),
  });
}

const inventoryOf = ({ threads, gib, reserveGib }) => [
  { resource_class: "VCPU", allocation_ratio: 2, reserved: 0, total: threads },
  {
    resource_class: "MEMORY_MB",
    allocation_ratio: 1,
    reserved: 1024 * (reserveGib || 0.5),
    total: 1024 * gib,
  },
];

function openstack(site) {
  const { hosts, vms, rule, isByZone } = site;
  const usedGib = (host) =>
    vms.reduce((sum, vm) => sum + (vm.host === host ? vm.gib : 0), host.reserveGib || 0.5);
  const Policy = { apart: "anti-affinity", together: "affinity" }[rule];
  return {
    "hypervisors.json": hosts.map((host) => ({
      ...{ "Hypervisor Hostname": host.name, vCPUs: host.threads },
      ...{ "Memory MB": 1024 * host.gib, "Memory MB Used": 1024 * usedGib(host) },
    })),
    ...Object.fromEntries(hosts.map((host) => [`inventory-${host.name}.json`, inventoryOf(host)])),
    "services.json": hosts.map(({ name, zone }) => ({
      Binary: "nova-compute",
      Host: name,
      Zone: isByZone ? zone : "nova",
    })),
    "flavors.json": vms.map(({ name, cpu, gib, trait }) => ({
      ...{ ID: name, Name: name, VCPUs: cpu, RAM: 1024 * gib },
      Properties: trait === "immovable" ? { "hw:mem_encryption": "true" } : {},
    })),
    "servers.json": vms.map(({ name, host, isStopped, isRuled }) => ({
      ...{
        ID: name,
        Name: name,
        Status: isStopped ? "SHUTOFF" : "ACTIVE",
        Networks: {},
        Host: host.name,
        Flavor: name,
      },
      "Availability Zone": isByZone ? host.zone : "nova",
      "Pinned Availability Zone": isByZone && rule === "host" && isRuled ? host.zone : null,
    })),
    "groups.json": Policy
      ? [{ ID: "g", Name: "rule", Policy, Members: ruledOf(site).map(({ name }) => name) }]
      : [],
  };
}

function kubevirt({ hosts, vms, rule, allowed, isByZone }) {
  const node = ({ name, threads, gib, zone, reserveGib }, labels, spec) => ({
    kind: "Node",
    metadata: { name, labels: { [HOST]: name, [ZONE]: zone, ...labels } },
    spec,
    status: {
      capacity: { cpu: `${threads}`, memory: `${gib}Gi` },
      allocatable: { cpu: `${threads - 1}`, memory: `${gib - 6 - reserveGib}Gi`, pods: "110" },
    },
  });
  const role = "node-role.kubernetes.io/control-plane";
  const controllers = [1, 2, 3].map((i) =>
    node(
      { ...hosts[0], name: `control${i}` },
      { [role]: "" },
      { taints: [{ key: role, effect: "NoSchedule" }] },
    ),
  );
  const ruled = vms.filter(({ isRuled }) => isRuled);
  const topologyKey =
    isByZone && rule === "apart" && ruled[0].host.zone !== ruled[1]?.host.zone ? ZONE : HOST;
  const term = { [REQUIRED]: [{ topologyKey, labelSelector: selecting("rule") }] };
  const constraints = {
    apart: { affinity: { podAntiAffinity: term } },
    together: { affinity: { podAffinity: term } },
    host: { nodeSelector: { pool: "special" } },
  };
  const objects = vms.flatMap(({ name, host, cpu, gib, trait, isRuled, isStopped }) => {
    const metadata = { name, namespace: "vms", labels: isRuled ? { app: "rule" } : {} };
    const runStrategy = isStopped
      ? "Halted"
      : ({ "no restart": "Manual", rerun: "RerunOnFailure" }[trait] ?? "Always");
    const spec = {
      evictionStrategy: ["restarts", "no restart", "rerun"].includes(trait) ? "None" : "LiveMigrate",
      domain: { cpu: { cores: cpu }, memory: { guest: `${gib}Gi` } },
      ...(isRuled && constraints[rule]),
    };
    const conditions = [{ type: "LiveMigratable", status: trait === "immovable" ? "False" : "True" }];
    const status = { phase: "Running", nodeName: host.name, conditions };
    return [
      { kind: "VirtualMachine", metadata, spec: { runStrategy, template: { spec } } },
      ...(isStopped ? [] : [{ kind: "VirtualMachineInstance", metadata, spec, status }]),
    ];
  });
  const workers = hosts.map((host) => node(host, allowed.includes(host) && { pool: "special" }));
  return { "nodes.json": list([...workers, ...controllers]), "vms.json": list(objects) };
}

function proxmox(site) {
  const { hosts, vms, rule, allowed, usedShare } = site;
  const idOf = ({ name, trait }) => `${trait === "restarts" ? "ct" : "vm"}:${name.slice(2)}`;
  const common = { rule: "rule", resources: ruledOf(site).map(idOf).join() };
  const rules = {
    apart: [{ ...common, type: "resource-affinity", affinity: "negative" }],
    together: [{ ...common, type: "resource-affinity", affinity: "positive" }],
    host: [{ ...common, type: "node-affinity", strict: 1, nodes: allowed.map(({ name }) => name).join() }],
  };
  return {
    "resources.json": [
      ...hosts.map(({ name, threads, gib }) => ({
        type: "node",
        node: name,
        maxcpu: threads,
        maxmem: gib * GIB,
      })),
      ...vms.map(({ name, host, cpu, gib, trait, isRuled, isStopped }) => ({
        ...{
          type: trait === "restarts" ? "lxc" : "qemu",
          vmid: Number(name.slice(2)),
          name,
          node: host.name,
        },
        ...{
          maxcpu: cpu,
          maxmem: gib * GIB,
          memhost: usedShare * gib * GIB,
          status: isStopped ? "stopped" : "running",
        },
        hastate: trait === "no restart" && !isRuled ? undefined : "started",
      })),
    ],
    "rules.json": rules[rule] ?? [],
  };
}

export const EXPORTERS = { vsphere, openstack, kubevirt, proxmox };
