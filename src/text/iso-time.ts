const ISO_TIME =
  /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d(?:[.,]\d+)?))?\s*(Z|z|UTC|[+-]\d\d(?::?\d\d)?)?)?$/;

/** A parsed time in seconds since the Unix epoch, and whether its text specified a time zone. */
export interface IsoTime {
  readonly seconds: number;
  readonly hasZone: boolean;
}

/**
 * Parses an ISO 8601 date, or date and time, such as `2026-03-01` or `2026-03-01T12:00:00+01:00`. A space may
 * replace the T, and the default zone is UTC. Returns undefined for any other text, and for days and hours
 * that do not exist.
 */
export function parseIsoTime(text: string): IsoTime | undefined {
  const match = ISO_TIME.exec(text);
  if (match === null) return undefined;
  const [year, month, day, hour, minute] = match.slice(1, 6).map((part) => Number(part ?? 0));
  const second = Number((match[6] ?? "0").replace(",", "."));
  // `Date` rolls a nonexistent day such as February 30 over into the next month, so check for that.
  const date = new Date(Date.UTC(year, month - 1, day));
  const isReal = date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
  if (!isReal || hour > 23 || minute > 59 || second >= 61) return undefined;
  const zone: string | undefined = match[7];
  const seconds = date.getTime() / 1000 + hour * 3600 + minute * 60 + second - zoneOffset(zone);
  return { seconds, hasZone: zone !== undefined };
}

/** Returns the offset of `zone` from UTC, in seconds. */
function zoneOffset(zone: string | undefined): number {
  const match = /^([+-])(\d\d):?(\d\d)?$/.exec(zone ?? "");
  if (match === null) return 0;
  const [, sign, hours, minutes] = match;
  return (sign === "-" ? -1 : 1) * (Number(hours) * 3600 + Number(minutes ?? 0) * 60);
}
