/** Formats `seconds` since the Unix epoch as `2026-03-01 12:00 UTC`. */
export function formatUtcTime(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 16).replace("T", " ")} UTC`;
}
