/** Installs etcd, the Kubernetes servers, kubectl and Helm from conda-forge into the user's cache folder. */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { Program } from "./processes.ts";

/** The version from which the stored timelines were recorded. */
const RECORDED_VERSION = "1.34.3";
const HELM_VERSION = "4.2.0";
const TIMEOUT_MS = 900_000;
/** The exit code with which a shell reports that it found no such program. */
const NOT_FOUND = 127;

/** Returns the folder that contains the programs, after installing them if necessary. */
export async function installKubernetes(env: NodeJS.ProcessEnv): Promise<string> {
  const version = env.QUORATE_KUBERNETES_VERSION || RECORDED_VERSION;
  if (!/^\d+\.\d+\.\d+$/.test(version))
    throw new Error(`QUORATE_KUBERNETES_VERSION is "${version}". Set it to a version such as 1.34.3.`);
  const packages = ["etcd", `kubernetes-server==${version}`, `kubernetes-client==${version}`];
  return install(`kubernetes-${version}`, "etcd and Kubernetes", packages, env);
}

export function installHelm(env: NodeJS.ProcessEnv): Promise<string> {
  return install(`helm-${HELM_VERSION}`, "Helm", [`kubernetes-helm==${HELM_VERSION}`], env);
}

async function install(
  folder: string,
  title: string,
  packages: string[],
  env: NodeJS.ProcessEnv,
): Promise<string> {
  const prefix = join(env.XDG_CACHE_HOME || join(homedir(), ".cache"), "quorate", folder);
  // The list is written last, so an interrupted installation starts again.
  const list = join(prefix, "packages.txt");
  if (existsSync(list)) return join(prefix, "bin");

  rmSync(prefix, { recursive: true, force: true });
  const options = ["--yes", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"];
  const micromamba = new Program("micromamba", ["create", ...options, ...packages], env);
  const timeout = setTimeout(() => micromamba.stop(), TIMEOUT_MS);
  await micromamba.ended;
  clearTimeout(timeout);
  if (micromamba.status === NOT_FOUND)
    throw new Error(
      `micromamba was not found. It installs ${title} from\n` +
        "conda-forge. Install micromamba, add it to PATH, and run the command again.",
    );
  micromamba.check();
  writeFileSync(list, `${packages.join(" ")}\n`);
  return join(prefix, "bin");
}
