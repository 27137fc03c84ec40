/**
 * Defines sites in which one rule alone decides whether the VMs of the first host find another. They have the
 * form of random-site.ts.
 */

/** Returns three hosts of 128 GiB, of which the first has a zone to itself. `loads` lists the VMs of each. */
function siteWith(loads, settings = {}, reserveGib = 0) {
  const hosts = ["z1", "z2", "z2"].map((zone, i) => ({
    name: `h${i + 1}`,
    threads: 32,
    gib: 128,
    zone,
    reserveGib,
  }));
  const vms = loads
    .flatMap((load, i) => load.map((vm) => ({ host: hosts[i], cpu: 2, gib: 32, ...vm })))
    .map((vm, i) => ({ name: `vm${101 + i}`, ...vm }));
  return { hosts, vms, rule: "none", allowed: [hosts[0]], isByZone: false, usedShare: 1, ...settings };
}

const RULED = { isRuled: true };
/** These loads leave room for one more VM of 32 GiB, and for none. */
const ROOM_FOR_ONE = [{ gib: 64 }, { gib: 16 }];
const FULL = [...ROOM_FOR_ONE, { gib: 32 }];
const FULL_OF_STOPPED = [...ROOM_FOR_ONE, { gib: 32, isStopped: true }];

/** What happens if the first VM can run on no other host. */
const BLOCKED = { drain: { finishes: false, down: [] } };
const STRANDED = { fail: { down: ["vm101"] } };

const ALL = ["vsphere", "openstack", "kubevirt", "proxmox"];

/**
 * Each case has the outcome of each question, the site, and a control: the same site without the rule, in
 * which the drain finishes and every VM restarts. DRS may break a rule between VMs, so whatif reports such a
 * blocked drain as undecided, and the simulation must take the cautious reading.
 */
export const TIGHT_CASES = [
  {
    rule: "anti-affinity",
    platforms: ALL,
    undecidedDrainOn: "vsphere",
    outcomes: { ...BLOCKED, ...STRANDED },
    site: siteWith([[RULED], [RULED], [RULED]], { rule: "apart", isEnforced: true }),
    control: siteWith([[{}], [{}], [{}]]),
  },
  {
    rule: "anti-affinity by zone",
    platforms: ["kubevirt"],
    outcomes: { ...BLOCKED, ...STRANDED },
    site: siteWith([[RULED], [RULED]], { rule: "apart", isByZone: true }),
    control: siteWith([[RULED], [RULED]], { rule: "apart" }),
  },
  {
    rule: "affinity",
    platforms: ALL,
    undecidedDrainOn: "vsphere",
    outcomes: BLOCKED,
    site: siteWith([[RULED, RULED], ROOM_FOR_ONE, ROOM_FOR_ONE], { rule: "together" }),
    control: siteWith([[{}, {}], ROOM_FOR_ONE, ROOM_FOR_ONE]),
  },
  {
    rule: "a list of allowed hosts",
    platforms: ALL,
    outcomes: { ...BLOCKED, ...STRANDED },
    site: siteWith([[RULED]], { rule: "host", isByZone: true }),
    control: siteWith([[{}]], { isByZone: true }),
  },
  {
    rule: "a VM that cannot migrate",
    platforms: ["vsphere", "openstack", "kubevirt"],
    outcomes: BLOCKED,
    site: siteWith([[{ trait: "immovable" }]]),
    control: siteWith([[{}]]),
  },
  {
    rule: "a disabled restart",
    // On the other platforms, a responder starts the VM.
    platforms: ["kubevirt"],
    outcomes: STRANDED,
    site: siteWith([[{ trait: "no restart" }], [{}]]),
    control: siteWith([[{}], [{}]]),
  },
  {
    rule: "the limit on memory",
    platforms: ALL,
    outcomes: BLOCKED,
    site: siteWith([[{}], FULL, FULL]),
    control: siteWith([[{}], FULL, ROOM_FOR_ONE]),
  },
  {
    rule: "reserved memory",
    platforms: ["openstack", "kubevirt"],
    outcomes: { ...BLOCKED, ...STRANDED },
    site: siteWith([[{}], ROOM_FOR_ONE, ROOM_FOR_ONE], {}, 20),
    control: siteWith([[{}], ROOM_FOR_ONE, ROOM_FOR_ONE]),
  },
  {
    rule: "the memory of stopped VMs",
    platforms: ["openstack"],
    outcomes: { ...BLOCKED, ...STRANDED },
    site: siteWith([[{}], FULL_OF_STOPPED, FULL_OF_STOPPED]),
    control: siteWith([[{}], ROOM_FOR_ONE, ROOM_FOR_ONE]),
  },
  {
    rule: "a VM with more vCPUs than the other hosts have threads",
    platforms: ["vsphere", "openstack", "proxmox"],
    outcomes: { ...BLOCKED, ...STRANDED },
    site: withSmallHosts(siteWith([[{ cpu: 16 }]])),
    control: withSmallHosts(siteWith([[{ cpu: 8 }]])),
  },
];

function withSmallHosts(site) {
  for (const host of site.hosts.slice(1)) host.threads = 8;
  return site;
}
