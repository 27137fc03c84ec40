/** Which column of a log holds what, by the names that ticket systems, PagerDuty and people give them. */
import { type Zone, zoneCalled } from "./zones.ts";

export type Role = "start" | "end" | "part" | "service" | "cause" | "status";

const SERVICES = "service servicename affectedservice affectedservices impactedservice businessservice";

/**
 * Names without case, blanks and signs. The first line of which a log has any is taken; of its columns, in each row the first that
 * is not empty: a ticket that was closed without being resolved has ended too.
 */
const USUAL: Readonly<Record<Role, readonly string[]>> = {
  start: [
    `outagestart failurestart downtimestart incidentstart impactstart start started starttime startedat startsat
    starttimestamp begin began begintime failedat failuretime failtime downat downsince wentdown detected detectedat
    triggered triggeredat opened openedat openedon opentime created createdat createdon createddate createdtime
    datecreated dateopened syscreatedon`,
    "startdate",
    "down from",
  ],
  end: [
    `outageend failureend downtimeend incidentend impactend end ended endtime endedat endsat endtimestamp finish
    finished repaired repairedat restored restoredat recovered recoveredat recoverytime upat cameup fixtime resolved
    resolvedat resolvedon resolveddate resolvedtime resolutiondate dateresolved closed closedat closedon closeddate
    closetime dateclosed`,
    "enddate",
    "up until to",
  ],
  part: [
    "part",
    "host hosts hostname affectedhost affectedhosts fqdn",
    "node nodename nodenum server servername machine machineid",
    "cmdbci cmdbciname configurationitem ci affectedci device devicename asset assetid",
    "component components affectedcomponents",
    "unit serial serialnumber instance vm disk system",
    SERVICES,
    "what name",
  ],
  service: [SERVICES],
  cause: ["rootcause cause causedby trigger reason", "category"],
  status: ["status state incidentstate"],
};

/** Jira writes a column for each of several values; more of them than this are no log. */
const COLUMNS_MAX = 50;

/** Numbers of the columns that usually hold something, the likeliest first. */
export function usualColumns(names: readonly string[], role: Role): number[] {
  const plain = names.map((name) => partsOf(name).plain);
  for (const line of USUAL[role]) {
    const columns = line.split(/\s+/).flatMap((usual) => columnsCalled(plain, usual));
    if (columns.length > 0) return columns.slice(0, COLUMNS_MAX);
  }
  return [];
}

/** Numbers of the columns of a name that was told; in another case if there is none. */
export function toldColumns(names: readonly string[], told: string): number[] {
  const exact = columnsCalled(names, told);
  const lower = names.map((name) => name.toLowerCase());
  return (exact.length > 0 ? exact : columnsCalled(lower, told.toLowerCase())).slice(0, COLUMNS_MAX);
}

/** The zone that a column's name says: `Created (CET)`, `resolved_at_utc`. */
export function zoneOfColumn(name: string): Zone | undefined {
  return partsOf(name).zone;
}

function columnsCalled(names: readonly string[], name: string): number[] {
  const columns = [];
  for (let i = names.indexOf(name); i >= 0; i = names.indexOf(name, i + 1)) columns.push(i);
  return columns;
}

/** No usual name is longer. */
const NAME_MAX = 60;

/** Without what Jira and ServiceNow put around fields of one's own, and without a zone. */
function partsOf(name: string): { plain: string; zone?: Zone } {
  if (name.length > NAME_MAX) return { plain: "" };
  const own = name.replace(/^custom field \((.*)\)$/i, "$1").replace(/^(u|inc)_/, "");
  const [, before, inBrackets, utc] = /^(.*?)(?:[([](.+)[)\]]|[ _](utc))$/i.exec(own) ?? [];
  const zone = before === undefined ? undefined : zoneCalled(inBrackets ?? utc);
  return { plain: (zone === undefined ? own : before).toLowerCase().replaceAll(/[^a-z0-9]/g, ""), zone };
}
