/** Builds PowerCLI scripts that stop unless each name matches exactly one object. */
import type { ChangeInstructions } from "../../advice.ts";
import type { SiteCluster } from "../site.ts";
import { DOCUMENTATION_URLS, indented } from "./settings.ts";

/**
 * Quotes `text` for PowerShell. Typographic single quotes are escaped too, because they also end a PowerShell
 * string.
 */
export function quoteForPowerShell(text: string): string {
  return `'${text.replace(/['\u2018-\u201b]/g, "$&$&")}'`;
}

/** A filter that selects objects by exact name. The parameter `-Name` would expand wildcards. */
const SELECT_NAMED = [
  "function Select-Named($names) {",
  "  $all = @($input)",
  "  foreach ($name in $names) {",
  "    $found = @($all | Where-Object Name -ceq $name)",
  "    if ($found.Count -eq 1) { $found[0] }",
  '    else { throw "$($found.Count) objects are named $name." }',
  "  }",
  "}",
];

const NAMES_PER_LINE = 3;

function named(noun: string, names: readonly string[]): string {
  const words = names.map(
    (name, i) => (names.length > 1 && i % NAMES_PER_LINE === 0 ? "\n  " : "") + quoteForPowerShell(name),
  );
  return `Get-${noun} | Select-Named ${names.length > 1 ? `@(${words.join(",")})` : words[0]}`;
}

/**
 * Returns a PowerCLI line that looks up the hosts or VMs called `names` in `$cluster`, and assigns them to
 * `variable`.
 */
export function powerCliLookupLine(
  variable: string,
  noun: "VM" | "VMHost",
  names: readonly string[],
): string {
  return `${variable} = $cluster | ${named(noun, names)}`;
}

/**
 * Returns a PowerCLI script that wraps `lines` in one block, so that an error stops the remaining lines even
 * when the script is pasted into a console.
 */
export function powerCliScript(
  summary: string,
  lines: readonly string[],
  source = DOCUMENTATION_URLS.powerCli,
): ChangeInstructions {
  const body = ["$ErrorActionPreference = 'Stop'", ...SELECT_NAMED, ...lines].join("\n");
  return { language: "powershell", summary, text: `& {\n${indented(body)}\n}`, source };
}

/** Returns a script for a vSphere cluster, which `lines` refer to as `$cluster`. */
export function powerCliClusterInstructions(
  summary: string,
  { real }: SiteCluster,
  lines: readonly string[],
  source?: string,
): ChangeInstructions {
  const scope = real.datacenter === undefined ? "" : `${named("Datacenter", [real.datacenter])} |\n  `;
  return powerCliScript(summary, [`$cluster = ${scope}${named("Cluster", [real.name])}`, ...lines], source);
}

/**
 * Wraps `lines` in PowerCLI code that reconfigures HA. The lines can change the HA configuration `$ha` and
 * the VM defaults `$protection` and `$monitoring`. The API leaves unset fields of `$ha` unchanged, but does
 * not promise this for nested fields, so the code resends the current VM defaults.
 */
export function haReconfigurationLines(lines: readonly string[]): string[] {
  const parts = [
    ["$protection", "VmComponentProtectionSettings"],
    ["$monitoring", "VmToolsMonitoringSettings"],
  ].filter(([variable]) => lines.some((line) => line.startsWith(variable)));
  return [
    "$view = $cluster.ExtensionData",
    "$vms = $view.ConfigurationEx.DasConfig.DefaultVmSettings",
    ...parts.flatMap(([variable, field]) => [
      `if (-not $vms.${field}) {`,
      `  $vms.${field} =`,
      `    New-Object VMware.Vim.Cluster${field}`,
      "}",
      `${variable} = $vms.${field}`,
    ]),
    "$ha = New-Object VMware.Vim.ClusterDasConfigInfo",
    ...lines,
    "$ha.DefaultVmSettings = $vms",
    "$spec = New-Object VMware.Vim.ClusterConfigSpecEx",
    "$spec.DasConfig = $ha",
    "$view.ReconfigureComputeResource($spec, $true)",
  ];
}
