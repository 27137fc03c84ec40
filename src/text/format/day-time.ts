/** Formats points in simulated time as a day and a time of day. The first day is day 0. */

const MINUTES_PER_DAY = 1440;

/** Formats `seconds` since the start of a replication to the minute: `day 34 07:12`. */
export function formatSimTimeToMinute(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  const day = Math.floor(minutes / MINUTES_PER_DAY);
  const two = (value: number) => String(Math.floor(value)).padStart(2, "0");
  const ofDay = minutes - day * MINUTES_PER_DAY;
  return `day ${day} ${two(ofDay / 60)}:${two(ofDay % 60)}`;
}

const TENTHS_PER_DAY = 864_000;

/** Formats `seconds` since the start of a replication to a tenth of a second: `day 34 07:12:05.3`. */
export function formatSimTimeToTenthSecond(seconds: number): string {
  const tenths = Math.round(seconds * 10);
  const day = Math.floor(tenths / TENTHS_PER_DAY);
  const ofDay = tenths - day * TENTHS_PER_DAY;
  const two = (value: number) => String(Math.floor(value)).padStart(2, "0");
  const clock = `${two(ofDay / 36_000)}:${two((ofDay / 600) % 60)}:${two((ofDay / 10) % 60)}.${ofDay % 10}`;
  return `day ${day} ${clock}`;
}
