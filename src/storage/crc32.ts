import zlib from "node:zlib";

/** The CRC-32 polynomial of gzip and PNG, with its bits reversed. */
const POLYNOMIAL = 0xedb88320;

/**
 * Returns the CRC-32 of the concatenated `contents`. It detects accidental damage several times faster than
 * SHA-256 does.
 */
export function crc32(contents: Iterable<Uint8Array>): number {
  const update = zlib.crc32 ?? portableCrc32;
  let checksum = 0;
  // Skip empty arrays, because zlib restarts the checksum when it is given an empty array.
  for (const content of contents) if (content.length > 0) checksum = update(content, checksum);
  return checksum;
}

/**
 * Updates the running CRC-32 `checksum` with `bytes`. It is the fallback for Node 21 to 22.1, which lack
 * `zlib.crc32`.
 */
export function portableCrc32(bytes: Uint8Array, checksum: number): number {
  let remainder = ~checksum;
  for (let i = 0; i < bytes.length; i++) {
    remainder ^= bytes[i];
    for (let bit = 0; bit < 8; bit++) remainder = (remainder >>> 1) ^ (POLYNOMIAL & -(remainder & 1));
  }
  return ~remainder >>> 0;
}
