/**
 * Puts the real sizes of hosts and VMs into the model, so that the engine can tell whether a VM is too large
 * for a host.
 */
import type { LiveSite } from "../../analysis/whatif/site.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";

export function addHostSizesAndVmMinimums(
  { model, assumptions }: LiveSiteDraft,
  { hosts, instances }: ClusterDraft,
): void {
  for (const [{ minimumHost }, instance] of instances) {
    const { group } = model.instances[instance];
    if (minimumHost !== undefined) model.groups[group] = { ...model.groups[group], minimumHost };
  }
  const sizes = new Map([...hosts].flatMap(([{ size }, index]) => (size ? [[index, size] as const] : [])));
  for (const [index, { least }] of sizes) model.hosts[index] = { ...model.hosts[index], size: least };
  if ([...sizes.values()].every(({ least, most }) => least.threads === most.threads)) return;
  const lift = (site: LiveSite): LiveSite => {
    const wider = site.model.hosts.map((host, i) => ({ ...host, size: sizes.get(i)?.most ?? host.size }));
    return { ...site, model: { ...site.model, hosts: wider } };
  };
  assumptions.push({
    check: "width",
    unless: "the hosts use hyperthreading, which the exports do not say",
    lift,
  });
}
