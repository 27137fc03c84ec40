/** The controls of the Pod Security Standards, as the admission plugin of Kubernetes 1.34 applies them. */
import { arrayOrEmpty, type JsonFields, objectOrEmpty } from "../../../text/json/values.ts";

/** The parts of a pod that the controls of the Pod Security Standards check. */
interface SecuredPod {
  readonly spec: JsonFields;
  readonly annotations: JsonFields;
  /** The security context of the pod. */
  readonly shared: JsonFields;
  readonly containers: readonly JsonFields[];
  /** The security context of each container. */
  readonly contexts: readonly JsonFields[];
  /** The security contexts of the pod and of each container. */
  readonly all: readonly JsonFields[];
  /** The minor version of Kubernetes whose Pod Security Standard applies. */
  readonly version: number;
}

interface SecurityControl {
  /** What the control forbids, as a noun phrase. */
  readonly forbids: string;
  /** The minor version of Kubernetes that introduced the control. */
  readonly since?: number;
  /** True if pods for Windows are exempt, as they are since 1.25. */
  readonly isForLinux?: true;
  readonly isViolatedBy: (pod: SecuredPod) => boolean;
}

const DEFAULT_CAPABILITY =
  /^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SET(FCAP|GID|PCAP|UID)|SYS_CHROOT)$/;
/** The safe kernel parameters, each with the first minor version of Kubernetes that allows it. */
const SAFE_SYSCTLS: readonly (readonly [RegExp, number])[] = [
  [/^kernel\.shm_rmid_forced$/, 0],
  [/^net\.ipv4\.(ip_local_port_range|ip_unprivileged_port_start|tcp_syncookies|ping_group_range)$/, 0],
  [/^net\.ipv4\.ip_local_reserved_ports$/, 27],
  [/^net\.ipv4\.tcp_(keepalive_(time|intvl|probes)|fin_timeout)$/, 29],
  [/^net\.ipv4\.tcp_[rw]mem$/, 32],
];
const RESTRICTED_VOLUME =
  /^(name|configMap|csi|downwardAPI|emptyDir|ephemeral|image|persistentVolumeClaim|projected|secret)$/;

const isConfined = (profile: unknown): boolean =>
  /^(RuntimeDefault|Localhost)$/.test(String(objectOrEmpty(profile).type));
const addedBy = ({ capabilities }: JsonFields): string[] =>
  arrayOrEmpty(objectOrEmpty(capabilities).add).map(String);
const volumesOf = ({ spec }: SecuredPod): JsonFields[] => arrayOrEmpty(spec.volumes).map(objectOrEmpty);

function hasForeignLabel({ seLinuxOptions }: JsonFields, version: number): boolean {
  const { type, user, role } = objectOrEmpty(seLinuxOptions);
  const isKnown =
    /^container(_init|_kvm)?_t$/.test(String(type)) || (type === "container_engine_t" && version >= 31);
  return Boolean(user || role || (type && !isKnown));
}

function namesHost({ livenessProbe, readinessProbe, startupProbe, lifecycle }: JsonFields): boolean {
  return [livenessProbe, readinessProbe, startupProbe, ...Object.values(objectOrEmpty(lifecycle))]
    .map(objectOrEmpty)
    .some(({ httpGet, tcpSocket }) => objectOrEmpty(httpGet).host || objectOrEmpty(tcpSocket).host);
}

const BASELINE: readonly SecurityControl[] = [
  {
    forbids: "host namespaces",
    isViolatedBy: ({ spec }) => Boolean(spec.hostNetwork || spec.hostPID || spec.hostIPC),
  },
  {
    forbids: "privileged containers",
    isViolatedBy: ({ contexts }) => contexts.some(({ privileged }) => privileged),
  },
  {
    forbids: "host processes",
    isViolatedBy: ({ all }) => all.some(({ windowsOptions }) => objectOrEmpty(windowsOptions).hostProcess),
  },
  {
    forbids: "added capabilities",
    isViolatedBy: ({ contexts }) => contexts.flatMap(addedBy).some((name) => !DEFAULT_CAPABILITY.test(name)),
  },
  { forbids: "host paths", isViolatedBy: (pod) => volumesOf(pod).some(({ hostPath }) => hostPath) },
  {
    forbids: "host ports",
    isViolatedBy: ({ containers }) =>
      containers.flatMap(({ ports }) => arrayOrEmpty(ports)).some((port) => objectOrEmpty(port).hostPort),
  },
  {
    forbids: "probes of other hosts",
    since: 34,
    isViolatedBy: ({ containers }) => containers.some(namesHost),
  },
  {
    forbids: "containers without AppArmor",
    isViolatedBy: ({ all, annotations }) =>
      all.some(({ appArmorProfile }) => appArmorProfile && !isConfined(appArmorProfile)) ||
      Object.entries(annotations).some(
        ([key, value]) =>
          key.startsWith("container.apparmor.security.") &&
          !/^(runtime\/default$|localhost\/|$)/.test(String(value)),
      ),
  },
  {
    forbids: "custom SELinux labels",
    isViolatedBy: ({ all, version }) => all.some((context) => hasForeignLabel(context, version)),
  },
  {
    forbids: "an unmasked /proc",
    isViolatedBy: ({ contexts }) => contexts.some(({ procMount }) => procMount && procMount !== "Default"),
  },
  {
    forbids: "an unconfined seccomp profile",
    isViolatedBy: ({ all }) =>
      all.some(({ seccompProfile }) => seccompProfile && !isConfined(seccompProfile)),
  },
  {
    forbids: "unsafe sysctls",
    isViolatedBy: ({ shared, version }) =>
      arrayOrEmpty(shared.sysctls).some(
        (sysctl) =>
          !SAFE_SYSCTLS.some(
            ([safe, since]) => version >= since && safe.test(String(objectOrEmpty(sysctl).name)),
          ),
      ),
  },
];

const RESTRICTED: readonly SecurityControl[] = [
  {
    forbids: "its type of volume",
    isViolatedBy: (pod) =>
      volumesOf(pod)
        .flatMap(Object.keys)
        .some((key) => !RESTRICTED_VOLUME.test(key)),
  },
  {
    forbids: "containers that allow privilege escalation",
    since: 8,
    isForLinux: true,
    isViolatedBy: ({ contexts }) =>
      contexts.some(({ allowPrivilegeEscalation }) => allowPrivilegeEscalation !== false),
  },
  {
    forbids: "containers that may run as root",
    isViolatedBy: ({ shared, contexts }) =>
      shared.runAsNonRoot === false ||
      contexts.some(({ runAsNonRoot }) => (runAsNonRoot ?? shared.runAsNonRoot) !== true),
  },
  {
    forbids: "the user 0",
    since: 23,
    isViolatedBy: ({ all }) => all.some(({ runAsUser }) => runAsUser === 0),
  },
  {
    forbids: "containers without a seccomp profile",
    since: 19,
    isForLinux: true,
    isViolatedBy: ({ shared, contexts }) =>
      contexts.some(({ seccompProfile }) => !isConfined(seccompProfile ?? shared.seccompProfile)),
  },
  {
    forbids: "containers that keep capabilities",
    since: 22,
    isForLinux: true,
    isViolatedBy: ({ contexts }) =>
      contexts.some(
        (context) =>
          !arrayOrEmpty(objectOrEmpty(context.capabilities).drop).includes("ALL") ||
          addedBy(context).some((name) => name !== "NET_BIND_SERVICE"),
      ),
  },
];

/**
 * Returns the first thing that `level` forbids about a pod or template, or undefined if it is admitted. An
 * invalid level counts as restricted, and an invalid `versionLabel` as the latest.
 */
export function podSecurityViolation(pod: unknown, level: string, versionLabel = ""): string | undefined {
  if (level === "privileged") return undefined;
  const spec = objectOrEmpty(objectOrEmpty(pod).spec);
  const shared = objectOrEmpty(spec.securityContext);
  const containers = [...arrayOrEmpty(spec.initContainers), ...arrayOrEmpty(spec.containers)].map(
    objectOrEmpty,
  );
  const contexts = containers.map(({ securityContext }) => objectOrEmpty(securityContext));
  const version = Number(/^v1\.(\d+)$/.exec(versionLabel)?.[1] ?? Infinity);
  const annotations = objectOrEmpty(objectOrEmpty(objectOrEmpty(pod).metadata).annotations);
  const secured = { spec, annotations, shared, containers, contexts, all: [shared, ...contexts], version };
  const isExempt = objectOrEmpty(spec.os).name === "windows" && version >= 25;
  return [...BASELINE, ...(level === "baseline" ? [] : RESTRICTED)]
    .filter(({ since = 0, isForLinux }) => version >= since && !(isForLinux && isExempt))
    .find(({ isViolatedBy }) => isViolatedBy(secured))?.forbids;
}
