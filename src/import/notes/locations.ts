/** Defines the notes on the locations of hosts and on failure domains. */
import { SITE_LINK_DOMAIN_KIND } from "../../model/sites.ts";
import type { NoteDefinitions } from "./definition.ts";

export const LOCATION_NOTES = {
  "rack-supplies": {
    kind: "assumed",
    objects: "none",
    affects: ["estimate"],
    text: () =>
      "Each host requires one of the power panels that feed its rack and one of the rack's top-of-rack switches.",
    remedy: null,
  },
  "ignored-switches": {
    kind: "check",
    objects: "other",
    noun: "NetBox device",
    affects: ["estimate"],
    text: (subject) =>
      `Ignored ${subject} in the racks of hosts. A switch is used only if it is active, has a name, and its role contains "ToR", "top of rack" or "leaf".`,
    remedy: null,
  },
  "ambiguous-netbox-devices": {
    gapName: "netbox-several-devices-none",
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    isListedLate: true,
    text: (subject) => `NetBox has several devices for ${subject}, so none is used.`,
    remedy: "Export only the site of these hosts.",
  },
  "shared-fault-domain-names": {
    gapName: "several-clusters-one-datacenter",
    kind: "check",
    objects: "other",
    noun: "fault domain name",
    affects: ["estimate", "sizing"],
    isListedLate: true,
    text: (subject) =>
      `Several clusters of one datacenter use ${subject}. Fault domains with the same name are assumed to be in the same place.`,
    remedy: "If they are not, import a location table.",
  },
  "missing-fault-domains": {
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    text: (subject) =>
      `The exports give no vSAN fault domain for ${subject}, unlike the rest of the cluster. Each such host is its own fault domain, as in vSAN.`,
    remedy: null,
    groupKeys: ["in"],
  },
  "racks-across-datacenters": {
    gapName: "location-data-puts-hosts",
    kind: "check",
    objects: "other",
    noun: "rack",
    affects: ["estimate", "sizing"],
    isListedLate: true,
    text: (subject) => `The location data puts hosts of several vSphere datacenters in ${subject}.`,
    remedy: 'If these are different racks, add the column "site".',
  },
  "ambiguous-location-hosts": {
    gapName: "several-hosts-match-location",
    kind: "check",
    objects: "other",
    noun: "name",
    affects: ["estimate", "sizing"],
    isListedLate: true,
    text: (subject) => `Several hosts match ${subject} in the location data.`,
    remedy: "Use fully qualified host names.",
  },
  "hosts-without-locations": {
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    text: (subject, { total }: { total: number }) =>
      `The location data omits ${subject} out of ${total}. Hosts without a location share no rack or room.`,
    remedy: null,
    groupKeys: ["in"],
  },
  "partial-locations": {
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    text: (subject, { nouns, total }: { nouns: string; total: number }) =>
      `The exports give no ${nouns} for ${subject} out of ${total}, so no such outage affects those hosts.`,
    remedy: "Add them to a location table.",
    groupKeys: ["in|needs"],
  },
  "single-links": {
    kind: "assumed",
    objects: "none",
    affects: ["estimate"],
    text: () => "The exports do not describe the network between sites, so each pair has one link.",
    remedy: 'For redundant links, set "count" on the link.',
  },
  "missing-racks": {
    kind: "check",
    objects: "none",
    affects: ["estimate", "sizing"],
    rank: 13,
    text: () => "The exports describe no racks, so these never fail.",
    remedy: 'Add them under "domains", and connect the hosts to them.',
    key: "domains.rack",
  },
  "missing-switches": {
    kind: "check",
    objects: "none",
    affects: ["estimate"],
    text: () => "The exports describe no switches, so these never fail.",
    remedy: 'Add them under "domains", and connect the hosts to them.',
    key: "domains.switch",
  },
  "missing-power-feeds": {
    kind: "check",
    objects: "none",
    affects: ["estimate"],
    text: () => "The exports describe no power feeds, so these never fail.",
    remedy: 'Add them under "domains", and connect the hosts to them.',
    key: "domains.feed",
  },
  "missing-storage-arrays": {
    kind: "check",
    objects: "none",
    affects: ["estimate"],
    text: () => "The exports describe no storage arrays, so these never fail.",
    remedy: 'Add them under "domains", and connect the hosts to them.',
    key: "domains.array",
  },
  "missing-links-between-sites": {
    kind: "check",
    objects: "none",
    affects: ["estimate"],
    text: () => "The exports describe no links between sites, so these never fail.",
    remedy: 'Add them under "domains", and connect the hosts to them.',
    key: `domains.${SITE_LINK_DOMAIN_KIND}`,
  },
} satisfies NoteDefinitions;
