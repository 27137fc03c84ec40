/**
 * Recognizes a Vault or OpenBao that starts sealed. A person must then enter its keys before it serves (Vault
 * manual, Seal/Unseal).
 */
import { mainContainerOf, programOf } from "./main-container.ts";
import type { Manifests } from "./manifests.ts";
import { CONFIG_MAP } from "./network-schemas.ts";
import { createObjectFinder } from "./objects.ts";
import type { WorkloadManifest } from "./schemas.ts";
import { shellCommandsOf } from "./software.ts";

const SERVER = /^(vault(-enterprise)?|openbao(-ubi)?)$/;
const UNSEALER = /unseal|bank-vaults/;
/** Matches a stanza in HCL or JSON that delegates the keys to a key management service. */
const AUTO_SEAL = /(?<![\w/])"?seal"?\s*(?::[\s[{]*)?"(?!shamir")\w+"([^}]*)/g;
const COMMENT = /\/\*[\s\S]*?(\*\/|$)|(#|(?<!:)\/\/).*/g;
/** A disabled seal only serves a migration to Shamir's keys. */
const DISABLED = /\bdisabled"?\s*[=:]\s*"?true/;

/** Returns those of `workloads` that show no means of unsealing themselves. */
export function sealedWorkloads(
  workloads: readonly WorkloadManifest[],
  { read }: Manifests,
): Set<WorkloadManifest> {
  const servers = workloads.filter(isServer);
  if (servers.length === 0 || workloads.some(hasUnsealer)) return new Set();
  const mapsNamed = createObjectFinder(read("ConfigMap", CONFIG_MAP));
  const isAutomatic = ({ metadata, spec }: WorkloadManifest): boolean => {
    const { containers, volumes } = spec.template.spec;
    const variables = containers.flatMap(({ env }) => env);
    const files = volumes
      .flatMap(({ configMap }) => (configMap ? mapsNamed(configMap.name, metadata.namespace) : []))
      .flatMap(({ data }) => Object.values(data));
    return (
      variables.some(({ name, value }) => /^(VAULT|BAO)_SEAL_TYPE$/.test(name) && value !== "shamir") ||
      [...files, ...variables.map(({ value }) => value)].some(hasAutoSeal)
    );
  };
  return new Set(servers.filter((server) => !isAutomatic(server)));
}

/** The image also runs as an agent, and as a server for development, which has no seal. */
function isServer(workload: WorkloadManifest): boolean {
  const main = mainContainerOf(workload);
  if (main === undefined || workload.kind === "DaemonSet" || !SERVER.test(programOf(main))) return false;
  return !shellCommandsOf(main)
    .flat()
    .some((word) => /^(-dev|agent|proxy)$/.test(word));
}

function hasUnsealer({ spec }: WorkloadManifest): boolean {
  return spec.template.spec.containers.some(({ name, image }) => UNSEALER.test(`${name} ${image}`));
}

function hasAutoSeal(configuration: string): boolean {
  const stanzas = configuration.replace(COMMENT, "").matchAll(AUTO_SEAL);
  return stanzas.some(([, settings]) => !DISABLED.test(settings));
}
