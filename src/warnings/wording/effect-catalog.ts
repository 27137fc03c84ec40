/**
 * Defines the wording of the warnings about faults and scripted actions that do not have their intended
 * effect. See catalog.ts.
 */

const REASONS = {
  "no-hosts": "no host is in it or needs it. To take it down, remove the effect",
  "link-speed": "a link has neither CPU nor disks. Write {slow: {network: 10%}}",
  "full-speed": "it keeps all its speed. Specify network, cpu or pause under slow",
  "no-quorum": "only quorum members notice a disk stall. To stop other work, write hanging",
  "no-etcd": "it is not a member of an etcd quorum. Name a member that quorum lists",
  "no-disks": "no disks that hold modeled data fail with it, so it is only down. Write down",
  "own-length": "a disk stall lasts for its pause. Remove for",
  "not-joined": "it has not yet joined its cluster. Move the event to a later time",
  "not-up": "an earlier event still keeps it out of service. Move the event to a later time",
  "not-updated": "no update precedes it. Add an earlier event with update",
  "one-machine": "it has no group of machines that start together. Give the failure mode to its machine",
};

/** The reason why an effect or a scripted action cannot affect its target. */
export type NoEffectReason = keyof typeof REASONS;

export const INEFFECTIVE_FAULT_WARNINGS = {
  "no-effect": {
    description: "An effect or a scripted action cannot affect its target.",
    message: ([target]: readonly string[], { reason }: { reason: NoEffectReason }) =>
      `This has no effect on ${target}, because ${REASONS[reason]}.`,
  },
  "never-repaired": {
    description: "A script fails a service for good.",
    message: ([service]: readonly string[], { mode }: { mode?: string }) =>
      `Nobody repairs this failure, so ${service} stays down until the end. Specify its duration with for` +
      (mode === undefined ? "." : `, or leave it to responders with mode: ${mode}.`),
  },
};
