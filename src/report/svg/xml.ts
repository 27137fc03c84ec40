/** Helpers that build well-formed XML, even if text such as a scenario's names has special characters. */

/** Matches the characters that XML 1.0 forbids, including unpaired surrogates. */
const NOT_XML = /[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/** Replaces each character that XML cannot hold with the replacement character. */
export function toValidXml(text: string): string {
  return text.replace(NOT_XML, "\uFFFD");
}

/** Escapes text for an element's content or a quoted attribute. Line breaks become spaces. */
export function escapeXml(text: string): string {
  return toValidXml(text)
    .replace(/[\t\n\r]+/g, " ")
    .replace(/[&<>"']/g, (character) => ENTITIES[character]);
}

/** Returns an XML element. Undefined attributes are omitted, and numbers are rounded to two decimals. */
export function xmlElement(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  children: readonly string[] = [],
): string {
  const written = Object.entries(attributes).flatMap(([key, value]) => {
    if (value === undefined) return [];
    return [` ${key}="${typeof value === "number" ? formatSvgNumber(value) : escapeXml(value)}"`];
  });
  const open = `<${name}${written.join("")}`;
  return children.length === 0 ? `${open}/>` : `${open}>${children.join("")}</${name}>`;
}

/** Formats `value` with at most two decimals. */
export function formatSvgNumber(value: number): string {
  return String(Math.round(value * 100) / 100);
}
