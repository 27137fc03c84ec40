/** Defines the wording of the warnings that a setting may not mean what it seems to. See catalog.ts. */

import type { FewerCopiesFigures, IgnoredPreferenceFigures } from "../../scenario/compile/doubts.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { START_WARNINGS } from "./start-catalog.ts";

type Names = readonly string[];

const PREFERENCE_OBSTACLES = { rule: "a hard placement rule", memory: "their memory", cpu: "their cores" };

export const CAVEAT_WARNINGS = {
  ...START_WARNINGS,
  "several-locations": {
    description: "A list under `in` puts one host or domain in several locations of one kind.",
    message: ([member, ...places]: Names, figures: { domain_kind: string; members: number }) =>
      `${member} stands in ${formatAbridgedNameList(places, 3, " and ")} at once, and fails with each ${figures.domain_kind}. ` +
      (figures.members === 1
        ? `Name one ${figures.domain_kind}.`
        : `To distribute the group, write in: {${evenShares(places, figures.members).join(", ")}}.`),
  },
  "location-opens-host": {
    description: "Instances are confined to a location that has only controllers or witnesses.",
    message: ([place, ...hosts]: Names) =>
      `${place} has only dedicated controllers or witnesses, so these instances may run on ` +
      `${formatAbridgedNameList(hosts, 3, " and ")}. If your platform allows that, name the host instead of the location. ` +
      "Otherwise add a host there, or choose another location.",
  },
  "ignored-preference": {
    description:
      "`prefer` has no effect, because the platform lacks such a rule or it selects all hosts or none.",
    message: ([group]: Names, { reason, platform }: IgnoredPreferenceFigures) =>
      `A preference of ${group} is ignored, because ${
        {
          platform: `the platform ${platform} has no rule for preferred hosts. Remove it, or use "in" to require the hosts.`,
          "no host": 'the group may run on none of those hosts. Correct "prefer" or "in".',
          "every host":
            "it includes every permitted host. Name one location, or give the number of instances for each.",
        }[reason]
      }`,
  },
  "impossible-preference": {
    description:
      "A hard rule, or the capacity of the preferred hosts, keeps some instances from ever being there.",
    message: (
      groups: Names,
      {
        reason,
        instances,
        most,
      }: { reason: keyof typeof PREFERENCE_OBSTACLES; instances: number; most: number },
    ) =>
      `The preferred hosts of ${formatAbridgedNameList(groups, 3, " and ")} can hold at most ${most} of the ${formatCountWithNoun(instances, "instance")} that prefer them, because of ${PREFERENCE_OBSTACLES[reason]}. Name more hosts in "prefer".`,
  },
  "fewer-default-copies": {
    description: "A datastore keeps fewer copies than its default, because the cluster is too small.",
    message: (
      [datastore]: Names,
      { copies, default_copies, copies_needed, domain_kind }: FewerCopiesFigures,
    ) =>
      `${datastore} keeps only ${copies} of its ${default_copies} default copies, because the ${domain_kind}s cannot hold more. ` +
      (copies_needed < copies ? "" : "The loss of one host can stop its I/O. ") +
      `Add hosts, or write copies: ${copies}.`,
  },
  "idle-standby": {
    description: "A generator or battery is an alternative to no supply.",
    message: ([standby]: Names) =>
      `${standby} is not the standby of any power supply, so nothing triggers its "chance" or "start". ` +
      `Make it an alternative, as in needs: 1 of mains + ${standby}.`,
  },
  "instant-generator": {
    description: "A generator without a start time hides the `chance` or `start` of a feed behind it.",
    message: ([generator]: Names) =>
      `${generator} starts at once, so the feeds behind it never lose power when it takes over. Their "chance" and ` +
      `"start" then do not apply. Give ${generator} a start time, such as start: 10s.`,
  },
  "untriggered-start": {
    description: "Nothing triggers a `chance` or `start`.",
    message: ([component]: Names, { setting }: { setting: string }) =>
      `The "${setting}" of ${component} applies when its power returns, but nothing cuts its power, ` +
      `so the setting has no effect. Move it to equipment that has "needs" or "in", or to a domain with kind: generator. It can raise the downtime there.`,
  },
  "assumed-zones": {
    description: "A rule over racks or rooms on OpenStack needs availability zones.",
    message: (groups: Names, { domain_kind: kind }: { domain_kind: string }) =>
      `Nova separates servers only by host. The result requires an availability zone for each ${kind}, and each server of ` +
      `${formatAbridgedNameList(groups, 3, " and ")} pinned to one. To confirm that, write spread: {over: ${kind}, pinned: true}.`,
  },
  "unenforced-rule": {
    description: "A rule on OpenStack names another level than that of the availability zones.",
    message: (groups: Names, { domain_kind: kind }: { domain_kind: string }) =>
      `Nova cannot enforce a rule for domains within a ${kind}, because the ${kind} is the availability zone. It separates the ` +
      `servers of ${formatAbridgedNameList(groups, 3, " and ")} only by host. Use one level for all rules of the cluster.`,
  },
};

function evenShares(places: Names, members: number): string[] {
  const before = (place: number): number => Math.ceil((place * members) / places.length);
  return places.map((place, i) => `${place}: ${before(i + 1) - before(i)}`);
}
