/** Draws a small, tight site in which every running VM satisfies its rules, and a question about it. */
import seedrandom from "seedrandom";

/**
 * Sizes are powers of two, because an import gives each VM the mean size of its class. The question is always
 * about the first host, which has the VMs with a rule or a special setting.
 */
export function randomSite(seed) {
  const random = seedrandom(seed);
  const pick = (...items) => items[Math.floor(random() * items.length)];
  const reserveGib = pick(0, 20);
  // On an even site, the other hosts have equal loads, which leave room for none, one or two of the VMs.
  const evenLoad = pick(undefined, undefined, undefined, [64], [64, 16], [64, 16], [64, 32]);
  const hosts = Array.from({ length: pick(3, 3, 4) }, (_, i) => ({
    name: `h${i + 1}`,
    threads: i === 0 ? 32 : pick(8, 32, 32, 32, 32),
    gib: evenLoad ? 128 : pick(96, 128),
    zone: `z${pick(1, 2)}`,
    reserveGib,
  }));
  const vms = [];
  const add = (host, more) => {
    const vm = { name: `vm${101 + vms.length}`, host, cpu: 2, gib: pick(8, 16, 32), ...more };
    const taken = vms.reduce((sum, other) => sum + (other.host === host ? other.gib : 0), vm.gib);
    if (taken + reserveGib + 8 <= host.gib) vms.push(vm);
  };
  const [first, ...others] = hosts;
  const rule = pick("none", "none", "apart", "together", "host");
  const trait = pick("none", "none", "wide", "immovable", "restarts", "no restart", "rerun");
  const gib = pick(16, 32);
  const subject = { trait, gib, cpu: trait === "wide" ? 16 : 2, isRuled: rule !== "none" };
  add(first, subject);
  if (rule === "together") add(first, { gib, isRuled: true });
  else for (let i = pick(0, 0, 1, 2); i > 0; i--) add(first, {});
  // VMs that are kept apart are replicas, and thus alike.
  if (rule === "apart") add(Object.assign(others[0], { threads: 32 }), subject);
  for (const host of others) {
    const load = evenLoad ?? Array.from({ length: pick(1, 2, 4, 4) }, () => pick(16, 32, 64));
    for (const gib of load) add(host, { gib, isStopped: !evenLoad && random() < 0.3 });
  }
  const allowed = [first, pick(...others)];
  const action = pick("drain", "fail");
  // On vSphere and Proxmox VE, whatif is rightly unsure about a nearly full host, and about any restart on a
  // full one. Their guests therefore use all their memory only in the drain of an even site.
  const usedShare = evenLoad && action === "drain" ? 1 : 0.25;
  return { hosts, vms, rule, allowed, isByZone: random() < 0.5, action, usedShare };
}
