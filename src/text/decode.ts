import { isUtf8 } from "node:buffer";

const ENCODINGS_BY_MARK: Readonly<Record<string, string>> = { "255,254": "utf-16le", "254,255": "utf-16be" };

/**
 * Decodes a text file by its byte order mark, which it drops. Without one, the file is UTF-8 if it is valid
 * as such, and otherwise Windows-1252, as Excel writes it.
 */
export function decodeText(bytes: Uint8Array): string {
  const isMarkedAsUtf8 = bytes.subarray(0, 3).join() === "239,187,191";
  const encoding = isMarkedAsUtf8 || isUtf8(bytes) ? "utf-8" : "windows-1252";
  return new TextDecoder(ENCODINGS_BY_MARK[bytes.subarray(0, 2).join()] ?? encoding).decode(bytes);
}
