/** A model in which every host, instance and domain can be made to fail from outside; until that is done its histories are the same. */
import { fixed } from "../kernel/distributions.ts";
import type { FailureProcess } from "./failures.ts";
import type { Model } from "./model.ts";

/** The cause of what is made to fail so. */
export const BY_HAND = "by hand";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/** The levers are its last failure processes, in the order of the parts' numbers, and theirs is the last cause. */
export function withLevers(model: Model): Model {
  const alike = { cause: model.causes.length, lifetime: NEVER, repair: NEVER, crew: -1, diskLoss: 0 };
  const levers = (owner: FailureProcess["owner"], all: readonly unknown[]) =>
    all.map((_, subject): FailureProcess => ({ name: `|${owner}|${subject}`, owner, subject, ...alike }));
  return {
    ...model,
    causes: [...model.causes, BY_HAND],
    processes: [
      ...model.processes,
      ...levers("host", model.hosts),
      ...levers("instance", model.instances),
      ...levers("domain", model.domains),
    ],
  };
}
