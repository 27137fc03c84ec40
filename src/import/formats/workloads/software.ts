/** Classifies what a workload runs, so that advice can tell whether a second copy or a restart is safe. */

import { anyProductPattern } from "../../../catalog/products.ts";
import {
  isProxyImage,
  isStatefulSoftwarePort,
  type SoftwareKind,
  softwareKindByName,
} from "../../../catalog/stateful-software.ts";
import { narrowCandidates } from "../narrowed.ts";
import { mainContainerOf, type PodContainer } from "./main-container.ts";
import type { ServiceManifest } from "./network-schemas.ts";
import { replicaCountOf } from "./objects.ts";
import { PERSISTENT_VOLUME_SOURCE_KINDS, type WorkloadManifest } from "./schemas.ts";
import type { WorkloadIndex } from "./workload-index.ts";

const STORE_PROGRAM = new RegExp(`^${anyProductPattern("server")}$`);
/** Matches the words that can precede a program: wrappers, their options, and assignments of variables. */
const WRAPPER = /^((ba|da|a)?sh|exec|env|tini|dumb-init|gosu|su-exec|.*entrypoint.*|-.*|\w+=.*)$/;
/** Matches the programs with which a script waits for a store or prepares it. */
const CLIENT_PROGRAM = /^(mysql|mariadb|mongo)$|wait|ready|check|migrat|init|setup|create/;
const SCHEDULER_ARGUMENT = /^(--beat|--head|--(with|enable)-scheduler|schedule:(work|run))$/;
/** Matches the address or the driver of a database that runs inside the program. */
const EMBEDDED_STORE = /(^|=)(sqlite3?|duckdb|jdbc:(sqlite|h2|hsqldb|derby))([:+]|$)|\.(sqlite3?|duckdb)$/i;
const DATA_PATH = /data|^\/(var\/lib|bitnami)\/|\/(db|storage|exports?)\/?$/;
const SYSTEM_PATH =
  /^\/(host-?)?(sys|proc|dev|run|var\/run)\b|zoneinfo|\/(docker|containerd|kubelet)\b|\.sock$/;
const AUXILIARY_PATH = /backup|dump|initdb|\/(logs?|conf(ig)?|etc|certs?|tmp)(\/|$)/;

/** Returns the Services that select each workload of `index`. */
export function servicesByWorkload(
  services: readonly ServiceManifest[],
  index: WorkloadIndex,
): ServiceManifest[][] {
  const selecting = index.workloads.map((): ServiceManifest[] => []);
  for (const service of services) {
    const matchLabels = service.spec?.selector ?? {};
    if (Object.keys(matchLabels).length === 0) continue;
    for (const id of index.selectedBy(service, { matchLabels, matchExpressions: [] }))
      selecting[id].push(service);
  }
  return selecting;
}

/** Classifies the software that `workload` runs. `services` are the Services that select its pods. */
export function softwareKindOf(
  workload: WorkloadManifest,
  services: readonly ServiceManifest[],
): SoftwareKind {
  const running = runningContainersOf(workload);
  const named = softwareKindByName(workload.metadata.name);
  const stores = running.filter((container) => startsStore(container) || storePortOf(container));
  if (stores.length === 0 && (named === "store" || servedStorePortOf(workload, services)))
    stores.push(...[mainContainerOf(workload) ?? []].flat());
  // A container whose name merely suggests a data store is also checked for persistent data, because an image
  // that is identified by its digest does not reveal the software.
  const namesakes = running.filter(({ name }) => softwareKindByName(name) === "store");
  if (stores.length > 0)
    return [...stores, ...namesakes].some((store) => keepsData(workload, store))
      ? "store"
      : "ephemeral-store";
  if (named === "singleton" || running.some(runsScheduler)) return "singleton";
  if (hasWritableVolume(workload)) return "writer";
  if (!services.some(carriesRequests)) return "worker";
  return replicaCountOf(workload) === 1 && isAddressed(workload, services) ? "addressed" : "server";
}

/**
 * Returns whether clients seem to need one particular pod. The signs are that they reach the workload through
 * the host network, a host port, UDP, SCTP or a local traffic policy.
 */
function isAddressed(workload: WorkloadManifest, services: readonly ServiceManifest[]): boolean {
  const containers = runningContainersOf(workload);
  const own = containers.flatMap(({ ports }) => ports);
  // The UDP port of the cluster's DNS is ignored, because any replica can answer any query.
  const isDns = containers.some((container) => /^(coredns|k8s-dns-.*)$/.test(imageNameOf(container)));
  const ports = isDns ? [] : [...own, ...services.flatMap(({ spec }) => spec?.ports ?? [])];
  return (
    workload.spec.template.spec.hostNetwork === true ||
    own.some(({ hostPort }) => hostPort) ||
    ports.some(({ protocol }) => /^(UDP|SCTP)$/.test(protocol)) ||
    services.some(
      ({ spec }) => spec?.externalTrafficPolicy === "Local" || spec?.internalTrafficPolicy === "Local",
    )
  );
}

function runningContainersOf({ spec }: WorkloadManifest): PodContainer[] {
  const { containers, initContainers } = spec.template.spec;
  return [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always")];
}

/**
 * Returns the weak evidence for classifying a workload as a store, such as "its port 5432", or "its name" if
 * no port suggests a store. Returns undefined if an image, command or setting confirms that it is a store.
 */
export function unconfirmedDataStoreHint(
  workload: WorkloadManifest,
  services: readonly ServiceManifest[],
): string | undefined {
  const running = runningContainersOf(workload);
  if (running.some(startsStore)) return undefined;
  const port = running.map(storePortOf).find(Boolean) ?? servedStorePortOf(workload, services);
  return port === undefined ? "its name" : `its port ${port}`;
}

function isForwarder(container: PodContainer): boolean {
  // The container's name is also checked, because an image that is identified only by its digest may carry
  // the name of a whole release instead of the program's name.
  return isProxyImage(imageNameOf(container)) || isProxyImage(container.name);
}

function storePortOf(container: PodContainer): number | undefined {
  return isForwarder(container)
    ? undefined
    : container.ports.map(({ containerPort }) => containerPort).find(isStatefulSoftwarePort);
}

/**
 * Returns a port that is typical of a data store and through which one of `services` reaches a container
 * other than a proxy.
 */
function servedStorePortOf(
  { spec }: WorkloadManifest,
  services: readonly ServiceManifest[],
): number | undefined {
  const { containers } = spec.template.spec;
  if (containers.every(isForwarder)) return undefined;
  const forwarded = containers
    .filter((container) => isForwarder(container) && /rbac|oauth/.test(container.name))
    .flatMap(({ ports }) => ports.flatMap(({ name, containerPort }) => [name, containerPort]));
  return services
    .flatMap((service) => service.spec?.ports ?? [])
    .filter(({ port, targetPort }) => !forwarded.includes(targetPort || port))
    .flatMap(({ port, targetPort }) => [port, Number(targetPort)])
    .find(isStatefulSoftwarePort);
}

/**
 * Returns whether a Service carries application requests, as opposed to only metrics. A Service that carries
 * only metrics does not show that the workload's pods can serve requests interchangeably.
 */
export function carriesRequests({ metadata, spec }: ServiceManifest): boolean {
  const ports = spec?.ports ?? [];
  const isForMetrics = (name: string): boolean => /(^|-)(metrics|prometheus|monitoring)$/.test(name);
  return !isForMetrics(metadata.name) && !(ports.length > 0 && ports.every(({ name }) => isForMetrics(name)));
}

/**
 * Returns the last part of the image's path, without its tag. A generic name keeps the preceding part too, as
 * in mssql/server.
 */
function imageNameOf({ image }: PodContainer): string {
  const path = image.split("@")[0].split("/");
  const [name] = path[path.length - 1].split(":");
  return /^(all-in-one|server|core|community|enterprise|express|free)$/.test(name)
    ? `${path.at(-2)}/${name}`
    : name;
}

/**
 * Splits a container's command and arguments into shell commands, and each command into words. Paths are
 * reduced to their file names.
 */
export function shellCommandsOf({ command, args }: PodContainer): string[][] {
  return [...command, ...args]
    .join(" ")
    .split(/[;&|\n]/)
    .map((line) => line.split(/[\s"']+/).filter(Boolean))
    .map((words) => words.map((word) => (/[=:]/.test(word) ? word : word.slice(word.lastIndexOf("/") + 1))));
}

function startsStore(container: PodContainer): boolean {
  const image = imageNameOf(container);
  // If the arguments begin with an option, they go to the image's entry point, and none of their words is a
  // program name.
  const hasProgram = container.command.length > 0 || !container.args[0]?.startsWith("-");
  const isStoreCommand = (words: readonly string[]): boolean => {
    const program = words.find((word) => !WRAPPER.test(word)) ?? "";
    return (
      words.some((word) => STORE_PROGRAM.test(word)) ||
      (hasProgram && softwareKindByName(program) === "store" && !CLIENT_PROGRAM.test(program))
    );
  };
  return (
    softwareKindByName(image) === "store" ||
    shellCommandsOf(container).some(isStoreCommand) ||
    [...shellCommandsOf(container).flat(), ...container.env.map(({ value }) => value)].some((word) =>
      EMBEDDED_STORE.test(word),
    )
  );
}

function runsScheduler(container: PodContainer): boolean {
  const words = shellCommandsOf(container).flat();
  // Command-line options and network addresses are skipped, because they can name a scheduler that runs
  // elsewhere.
  const names = [imageNameOf(container), ...words.filter((word) => !/^-|=|:[/\d]/.test(word))];
  return (
    names.some((name) => softwareKindByName(name) === "singleton") ||
    words.some((word) => SCHEDULER_ARGUMENT.test(word)) ||
    (words.includes("worker") && words.includes("-B"))
  );
}

/**
 * Returns the names of the writable persistent volumes, which either follow a pod to another node or tie the
 * pod to its current node.
 */
function persistentVolumesOf({ spec }: WorkloadManifest): string[] {
  const inline = spec.template.spec.volumes.filter((volume) =>
    [volume.persistentVolumeClaim, ...PERSISTENT_VOLUME_SOURCE_KINDS.map((key) => volume[key])].some(
      (source) => source && !source.readOnly,
    ),
  );
  return [...inline, ...spec.volumeClaimTemplates.map(({ metadata }) => metadata)].map(({ name }) => name);
}

function hasWritableVolume(workload: WorkloadManifest): boolean {
  const { containers, initContainers, volumes } = workload.spec.template.spec;
  const mounts = [...containers, ...initContainers].flatMap(({ volumeMounts }) => volumeMounts);
  const hostPaths = volumes.flatMap(({ name, hostPath }) => (hostPath ? name : []));
  const isWritable = (volume: string): boolean => {
    const uses = mounts.filter(({ name }) => name === volume);
    // A volume without a mount may be a raw block device, so it counts as writable.
    return uses.length === 0 || uses.some(({ readOnly }) => !readOnly);
  };
  return hasDerivedClaims(workload) || [...persistentVolumesOf(workload), ...hostPaths].some(isWritable);
}

/**
 * Returns true if a workload that is derived from an operator's resource or from live pods has volume claims.
 * The mounts of such a workload are not known.
 */
function hasDerivedClaims({ isDerived, claimsOfReplicas = [], spec }: WorkloadManifest): boolean {
  return isDerived === true && claimsOfReplicas.flat().length + spec.volumeClaimTemplates.length > 0;
}

/** Returns whether the data of `store` outlives its pod. A volume for backups or logs does not suffice. */
function keepsData(workload: WorkloadManifest, store: PodContainer): boolean {
  const persistent = persistentVolumesOf(workload);
  const mounts = store.volumeMounts.filter(
    ({ readOnly, mountPath }) => !readOnly && !AUXILIARY_PATH.test(mountPath),
  );
  const forData = narrowCandidates(mounts, [({ mountPath }) => DATA_PATH.test(mountPath)]);
  return hasDerivedClaims(workload) || forData.some(({ name }) => persistent.includes(name));
}

/**
 * Returns whether a workload keeps its data in a `hostPath` directory, so that its pods are of no use on
 * another node.
 */
export function keepsDataOnHost(workload: WorkloadManifest, services: readonly ServiceManifest[]): boolean {
  const onHost = hostPathNamesOf(workload);
  if (onHost.length === 0) return false;
  const mounts = possibleDataMountsOf(workload);
  const isForData = ({ mountPath }: (typeof mounts)[number]): boolean => DATA_PATH.test(mountPath);
  // If the software is not recognized as a store, a mount counts as holding data only if its path suggests
  // so, as /data does.
  const forData = softwareKindOf(workload, services).endsWith("store")
    ? narrowCandidates(mounts, [isForData])
    : mounts.filter(isForData);
  return forData.some(({ name }) => onHost.includes(name));
}

/** Returns whether a workload can write to a `hostPath` directory that is not for logs or of the system. */
export function mayKeepDataOnHost(workload: WorkloadManifest): boolean {
  const onHost = hostPathNamesOf(workload);
  return onHost.length > 0 && possibleDataMountsOf(workload).some(({ name }) => onHost.includes(name));
}

/** The pods of a DaemonSet never move, so their host paths do not count. */
function hostPathNamesOf({ kind, spec }: WorkloadManifest): string[] {
  return kind === "DaemonSet"
    ? []
    : spec.template.spec.volumes.flatMap(({ name, hostPath }) => (hostPath ? name : []));
}

function possibleDataMountsOf({ spec }: WorkloadManifest): PodContainer["volumeMounts"] {
  return spec.template.spec.containers
    .flatMap(({ volumeMounts }) => volumeMounts)
    .filter(
      ({ readOnly, mountPath }) =>
        !readOnly && !AUXILIARY_PATH.test(mountPath) && !SYSTEM_PATH.test(mountPath),
    );
}
