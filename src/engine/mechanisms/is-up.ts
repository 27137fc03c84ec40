import type { MechanismContext } from "./context.ts";

/**
 * Returns whether a component (a host, instance, failure domain, quorum group or service) is up. The answer
 * agrees with the last `partChanged` event, which announces that the component went up or down.
 */
export type IsUp = (part: number) => boolean;

type AvailabilitySource = { readonly isUp: (index: number) => boolean };

/** Returns an `IsUp` function that delegates to the mechanism responsible for each kind of component. */
export function createIsUp(
  { state, parts }: MechanismContext,
  domains: AvailabilitySource,
  quorums: AvailabilitySource,
  services: AvailabilitySource,
): IsUp {
  const { firstInstance, firstDomain, firstQuorum, firstService } = parts;
  return (part) => {
    if (part < firstInstance) return state.hostAvailable[part] === 1;
    if (part < firstDomain) return state.available[part - firstInstance] === 1;
    if (part < firstQuorum) return domains.isUp(part - firstDomain);
    return part < firstService ? quorums.isUp(part - firstQuorum) : services.isUp(part - firstService);
  };
}
