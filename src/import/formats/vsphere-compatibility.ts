/** Compares EVC modes, and gives the virtual hardware versions of ESXi releases. */

/**
 * Lists of EVC modes in which each mode includes all earlier ones. AMD dropped instructions between its older
 * CPU families, so each family has its own list.
 */
const EVC_CHAINS = [
  "merom penryn nehalem westmere sandybridge ivybridge haswell broadwell skylake cascadelake icelake sapphirerapids"
    .split(" ")
    .map((name) => `intel-${name}`),
  ["amd-rev-e", "amd-rev-f", "amd-greyhound"],
  ["amd-bulldozer", "amd-piledriver", "amd-steamroller"],
  ["amd-zen", "amd-zen2", "amd-zen3", "amd-zen4", "amd-zen5"],
];

/**
 * Returns whether a host with the EVC mode `offered` can run a VM that needs the EVC mode `required`. Returns
 * undefined if that is not known.
 */
export function coversEvcMode(offered: string, required: string): boolean | undefined {
  if (offered === required) return true;
  if (offered.split("-")[0] !== required.split("-")[0]) return false;
  const chain = EVC_CHAINS.find((modes) => modes.includes(offered) && modes.includes(required));
  return chain && chain.indexOf(offered) > chain.indexOf(required);
}

/** Returns the release in a text such as "VMware ESXi 7.0.3 build-20328353" as one number, such as 703. */
export function parseEsxiRelease(version = ""): number | undefined {
  const [, major, minor, update] = /\b(\d\d?)\.(\d)(?:(?:\.| ?U(?:pdate)? ?)(\d))?/i.exec(version) ?? [];
  return major === undefined ? undefined : Number(`${major}${minor}${update ?? 0}`);
}

/**
 * Pairs of an ESXi release and the newest virtual hardware version that it supports (govmomi,
 * vim25/types/esxi_version.go). All updates of 6.7 report themselves as 6.7.0, so that release is given the
 * hardware version of its last update.
 */
const HARDWARE_VERSIONS = [
  [500, 8],
  [510, 9],
  [550, 10],
  [600, 11],
  [650, 13],
  [670, 15],
  [700, 17],
  [701, 18],
  [702, 19],
  [800, 20],
  [802, 21],
  [900, 22],
] as const;
const LAST_KNOWN_RELEASE = 900;

/** Returns the newest hardware version that a `release` from `parseEsxiRelease` runs, if that is known. */
export function newestHardwareVersion(release: number): number | undefined {
  if (release > LAST_KNOWN_RELEASE) return undefined;
  return HARDWARE_VERSIONS.findLast(([first]) => first <= release)?.[1];
}
