/**
 * Recognizes software that cannot safely be given a second replica. The lists are assumptions, and are never
 * complete.
 */
import { anyProductPattern } from "./products.ts";

/**
 * What the pods of a workload run:
 * - "server": unrecognized software behind a Service.
 * - "addressed": a server with one replica, whose clients may need that particular pod, such as a media
 *   server.
 * - "worker": unrecognized software without a Service.
 * - "writer": unrecognized software with a writable persistent volume or host path.
 * - "singleton": a job scheduler. A second copy would run every job again.
 * - "store": a database, cache or broker.
 * - "ephemeral-store": a store whose data is not on a persistent volume, so that a restart erases the data.
 */
export const SOFTWARE_KINDS = [
  "server",
  "worker",
  "writer",
  "singleton",
  "store",
  "ephemeral-store",
  "addressed",
] as const;
export type SoftwareKind = (typeof SOFTWARE_KINDS)[number];

/**
 * Returns a pattern that matches any of the space-separated `words` as a whole word. Only letters count as
 * part of a word, so a version number may follow it.
 */
function anyOf(words: string): RegExp {
  return new RegExp(`(?<![a-z])(${words.trim().split(/\s+/).join("|")})(?![a-z])`, "i");
}

const STORE = anyOf(anyProductPattern("store"));

const AUXILIARY = anyOf(anyProductPattern("auxiliary"));

const SINGLETON = anyOf(
  "[a-z]{0,20}scheduler (celery)?beat crond? cronjobs? supercronic clockwork singleton jobmanager",
);

/** Matches the clients, proxies and tools that are named after the software that they serve. */
const CLIENT_OR_TOOL = anyOf(`
  operator exporter agent injector adapter proxy haproxy router pooler pgbouncer pgpool client cli ui admin dashboards?
  mongo-express commander csi api web frontend gateway rest consumer producer collector query guard
  reloader sidecar watcher`);

/**
 * The default client ports of stores. Ports that web servers also use, such as 8080 and 9000, are left out.
 */
const STORE_PORTS: ReadonlySet<number> = new Set([
  ...[1433, 1521, 3050, 3306, 5432, 5433, 26257], // SQL databases
  ...[5984, 7687, 8123, 8529, 9042, 11210, 27017, 27018, 28015], // Other databases
  ...[5701, 6379, 6380, 11211, 11222, 26379], // Caches
  ...[6333, 7700, 8108, 8983, 9200, 9300, 19530], // Search engines
  ...[1883, 4150, 4222, 5671, 5672, 6650, 8883, 9092, 11300, 61613, 61616], // Brokers
  ...[2181, 2379], // ZooKeeper and etcd
  ...[445, 2049, 3260], // Servers of SMB, NFS and iSCSI
]);

/**
 * Returns whether the `name` of a store identifies it as something other than a database, such as a cache,
 * broker or search engine.
 */
export function isNonDatabaseStore(name: string): boolean {
  return AUXILIARY.test(name);
}

export function isStatefulSoftwarePort(port: number): boolean {
  return STORE_PORTS.has(port);
}

/**
 * Returns whether the name of `image` suggests a proxy, which listens on a store's port only to forward
 * connections.
 */
export function isProxyImage(image: string): boolean {
  return /proxy|pgbouncer|pgpool|pgcat|envoy|ingress|traefik/.test(image);
}

/**
 * Classifies an image, program or workload by its `name` as a store, a singleton or neither. If the name has
 * words that match `CLIENT_OR_TOOL`, only the text after the last match counts. For example, `api-db` is a
 * store and `db-api` is not.
 */
export function softwareKindByName(name: string): "store" | "singleton" | undefined {
  const rest = name.split(CLIENT_OR_TOOL).at(-1) as string;
  if (STORE.test(rest)) return "store";
  return SINGLETON.test(rest) ? "singleton" : undefined;
}
