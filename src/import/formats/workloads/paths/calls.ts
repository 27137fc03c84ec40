/** Infers the Services that a workload calls from its environment, its arguments and its ConfigMaps. */

import type { Manifests } from "../manifests.ts";
import { CONFIG_MAP, type ConfigMapManifest, type ServiceManifest } from "../network-schemas.ts";
import { createObjectFinder, namespaceOf, podLabelsOf } from "../objects.ts";
import { OPERATOR_READERS } from "../operators/index.ts";
import type { WorkloadManifest } from "../schemas.ts";
import { hostNamesIn, isDataStoreAddress, servicesNamedBy } from "./addresses.ts";
import type { CallEvidence } from "./purposes.ts";

/** The address of a Service or, if `pod` is set, of the pod with that name behind the Service. */
export interface ServiceAddress {
  readonly service: ServiceManifest;
  readonly pod?: string;
}

/**
 * The Service addresses found in one setting of a workload. `source` is the name by which the estate refers
 * to that setting.
 */
interface AddressMention extends CallEvidence {
  readonly source: string;
  readonly addresses: readonly ServiceAddress[];
}

export interface InferredCalls {
  readonly mentions: readonly AddressMention[];
  /**
   * Whether an environment variable holds the address of a data store that matches no Service in the files.
   */
  readonly usesOutsideStore: boolean;
  /** Whether the workload takes settings other than credentials from a Secret. */
  readonly usesSecret: boolean;
  readonly lacksConfigMap: boolean;
}

const CREDENTIAL =
  /(^|[-_.])(pass(word|wd)?|pwd|user(name)?|token|keys?|key_id|tls|ssl|certs?|ca|jwt|auth)$|password$|_SECRET$|-token-/i;
/** Matches the ConfigMaps that Kubernetes or OpenShift puts into every namespace. */
const INJECTED = /-ca\.crt$/;
const VARIABLE = /\$[({]?(\w{1,100})[)}]?/g;
const EXPANSION_MAX = 300;

/** Finds the addresses of Services in the settings of workloads. */
export class CallFinder {
  readonly #services: (name: string, namespace?: string) => ServiceManifest[];
  readonly #configMaps: (name: string, namespace?: string) => ConfigMapManifest[];
  /**
   * Caches the Service addresses that were found in each key of each ConfigMap, because many workloads can
   * share a large ConfigMap.
   */
  readonly #inFiles = new Map<string, ServiceAddress[]>();

  constructor({ services, read }: Manifests) {
    this.#services = createObjectFinder(services);
    this.#configMaps = createObjectFinder(read("ConfigMap", CONFIG_MAP));
  }

  /** Returns the Service that `host` names for a pod in the namespace `from`. */
  resolve(host: string, from: string | undefined): ServiceManifest | undefined {
    return servicesNamedBy(host).flatMap(({ name, namespace, isFull }) => {
      const found = this.#services(name, namespace ?? from);
      if (new Set(found.map(({ metadata }) => namespaceOf(metadata))).size > 1) return [];
      // A Service without a namespace matches any namespace. Without this filter, a file name such as
      // `web.conf` would be read as the Service `web` in the namespace `conf`.
      return found.filter(
        ({ metadata }) => isFull || [undefined, from, namespaceOf(metadata)].includes(namespace),
      );
    })[0];
  }

  of(workload: WorkloadManifest): InferredCalls {
    const { namespace } = workload.metadata;
    const { containers, initContainers, volumes } = workload.spec.template.spec;
    const mentions: AddressMention[] = [];
    let [lacksConfigMap, usesOutsideStore] = [false, false];
    const servicesIn = (name: string, value: string): ServiceAddress[] =>
      hostNamesIn(name, value).flatMap((host) => {
        const [service, [first]] = [this.resolve(host, namespace), host.toLowerCase().split(".")];
        return service ? { service, pod: first === service.metadata.name ? undefined : first } : [];
      });
    const add = (
      source: string,
      addresses: readonly ServiceAddress[],
      evidence?: Partial<CallEvidence>,
    ): void => {
      if (addresses.length > 0) mentions.push({ source, setting: source, addresses, ...evidence });
    };
    const dataOf = (reference: { name: string; optional?: boolean } | undefined): Map<string, string> => {
      if (reference === undefined || INJECTED.test(reference.name)) return new Map();
      const [found] = this.#configMaps(reference.name, namespace);
      lacksConfigMap ||= found === undefined && !reference.optional;
      return new Map(Object.entries(found?.data ?? {}));
    };
    const all = [...containers, ...initContainers];
    for (const { env, envFrom, command, args } of all) {
      const variables = new Map(envFrom.flatMap(({ configMapRef }) => [...dataOf(configMapRef)]));
      const expanded = (text: string): string =>
        text.replace(VARIABLE, (whole, name) => variables.get(name)?.slice(0, EXPANSION_MAX) || whole);
      for (const { name, value, valueFrom } of env) {
        const { configMapKeyRef: reference, fieldRef } = valueFrom ?? {};
        const own =
          fieldRef?.fieldPath === "metadata.namespace" ? namespaceOf(workload.metadata) : expanded(value);
        variables.set(name, dataOf(reference).get(reference?.key ?? "") ?? own);
      }
      const fields = new Set(env.flatMap(({ name, valueFrom }) => (valueFrom?.fieldRef ? name : [])));
      const own = new Set(env.map(({ name }) => name));
      for (const [name, value] of variables) {
        if (fields.has(name)) continue;
        const addresses = servicesIn(name, value);
        add(name, addresses, { isWholesale: !own.has(name) });
        usesOutsideStore ||= addresses.length === 0 && isDataStoreAddress(name, value);
      }
      [...command, ...args].map(expanded).forEach((word, i, words) => {
        const [, flag = /^-[^=]+$/.exec(words[i - 1] ?? "")?.[0], value = word] =
          /^(-[\w.-]+)=(.*)$/s.exec(word) ?? [];
        // An argument without a flag is a subcommand, and the value of a `-target` flag selects a part of the
        // program. Both are scanned under the setting name "mode", so that a plain word such as `web` is not
        // taken for a host name.
        add("arguments", servicesIn(flag === undefined || /-target$/.test(flag) ? "mode" : flag, value), {
          setting: flag ?? "",
        });
      });
    }
    for (const { configMap } of volumes.flatMap((volume) => volume.projected?.sources ?? volume))
      for (const [file, text] of dataOf(configMap)) {
        if (configMap?.items.length && !configMap.items.some(({ key }) => key === file)) continue;
        const key = `${namespace}/${configMap?.name}/${file}`;
        const services = this.#inFiles.getOrInsertComputed(key, () => servicesIn(file, text));
        add(file, services, { isWholesale: true });
      }
    for (const { callOf } of OPERATOR_READERS)
      add("operator", servicesIn("host", callOf?.(podLabelsOf(workload)) ?? ""));
    const secrets = [
      ...all.flatMap(({ env }) =>
        env.flatMap(({ name, valueFrom }) => (valueFrom?.secretKeyRef ? name : [])),
      ),
      ...volumes.flatMap(({ secret }) => secret?.secretName ?? []),
    ];
    const usesSecret =
      secrets.some((name) => !CREDENTIAL.test(name)) ||
      all.some(({ envFrom }) => envFrom.some(({ secretRef }) => secretRef));
    return { mentions, usesOutsideStore, usesSecret, lacksConfigMap };
  }
}
