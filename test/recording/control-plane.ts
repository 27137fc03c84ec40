/** Runs a Kubernetes control plane with default timings on the loopback address, and calls its API. */
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { guardedFolder, Program } from "./processes.ts";

const LOOPBACK = "127.0.0.1";
const WAIT_SECONDS_MAX = 180;
const REQUEST_TIMEOUT_MS = 30_000;

/** Returns the time in seconds on a monotonic clock. */
export const clock = (): number => performance.now() / 1000;

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, LOOPBACK));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

const flags = (values: Record<string, string | number | boolean>): string[] =>
  Object.entries(values).map(([name, value]) => `--${name}=${value}`);

export class ControlPlane {
  readonly #bin: string;
  readonly #folder = guardedFolder();
  readonly #kubeconfig = join(this.#folder, "kubeconfig");
  readonly #token = randomUUID();
  readonly #programs: Program[] = [];
  #port = 0;
  #agent: Agent | undefined;

  /** `bin` is the folder that contains the programs. */
  constructor(bin: string) {
    this.#bin = bin;
  }

  /** Starts etcd, the API server, the controllers and the scheduler. */
  async start(): Promise<void> {
    await this.startApi();
    const common = { kubeconfig: this.#kubeconfig, "secure-port": 0, "leader-elect": false };
    this.#run("kube-controller-manager", { ...common, "flex-volume-plugin-dir": join(this.#folder, "flex") });
    this.#run("kube-scheduler", common);
  }

  /** The whole environment of a shell whose kubectl reaches this API server, and no other. */
  get environment(): NodeJS.ProcessEnv {
    return { PATH: this.#bin, HOME: this.#folder, KUBECONFIG: this.#kubeconfig };
  }

  /** Starts only etcd and the API server, so that no controller changes an object. */
  async startApi(): Promise<void> {
    const [apiPort, ...etcdPorts] = await freePorts(3);
    const [clientUrl, peerUrl] = etcdPorts.map((port) => `http://${LOOPBACK}:${port}`);
    const etcd = this.#run("etcd", {
      "data-dir": join(this.#folder, "etcd"),
      "listen-client-urls": clientUrl,
      "advertise-client-urls": clientUrl,
      "listen-peer-urls": peerUrl,
      "initial-advertise-peer-urls": peerUrl,
      "initial-cluster": `default=${peerUrl}`,
      "unsafe-no-fsync": true,
    });
    // The message proves that the port belongs to this etcd, and not to a program that took it meanwhile.
    await this.waitFor("etcd", () => etcd.output.includes("ready to serve client requests"));
    await this.#startApiServer(apiPort, clientUrl);
  }

  async stop(): Promise<void> {
    this.#agent?.destroy();
    await Promise.all(this.#programs.map((program) => program.stop()));
  }

  /** Throws an error if a server or a kubectl command has failed. */
  check(): void {
    for (const program of this.#programs) program.check();
  }

  /** Starts a kubectl command without waiting for it. */
  kubectl(...args: string[]): Program {
    return this.#run("kubectl", { kubeconfig: this.#kubeconfig }, args);
  }

  /** Creates the objects, and waits until they exist. */
  async create(items: readonly object[]): Promise<void> {
    const file = this.#write(
      `${randomUUID()}.json`,
      JSON.stringify({ apiVersion: "v1", kind: "List", items }),
    );
    const kubectl = this.kubectl("create", "--validate=false", "--filename", file);
    await this.waitFor("kubectl create", () => kubectl.status === 0);
  }

  /** Returns the body of the response, or undefined if the object does not exist or has been replaced. */
  async call(method: string, path: string, body?: object): Promise<string | undefined> {
    const payload = body ? JSON.stringify(body) : "";
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
      "content-length": Buffer.byteLength(payload),
    };
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const options = { host: LOOPBACK, port: this.#port, agent: this.#agent, method, path, headers, signal };
    const [response] = await once(request(options).end(payload), "response");
    const answer = await text(response);
    if (response.statusCode < 300) return answer;
    if (response.statusCode === 404 || response.statusCode === 409) return undefined;
    throw new Error(`${method} ${path} failed with status ${response.statusCode}: ${answer}`);
  }

  async list<Item>(path: string): Promise<Item[]> {
    return JSON.parse((await this.call("GET", path)) as string).items;
  }

  async waitFor(what: string, isDone: () => unknown): Promise<void> {
    for (const deadline = clock() + WAIT_SECONDS_MAX; clock() < deadline; await sleep(250)) {
      this.check();
      if (await isDone()) return;
    }
    throw new Error(`Timed out after ${WAIT_SECONDS_MAX} s while waiting for ${what}.`);
  }

  async #startApiServer(port: number, etcdUrl: string): Promise<void> {
    const server = `https://${LOOPBACK}:${port}`;
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const key = this.#write("signing.key", privateKey.export({ type: "sec1", format: "pem" }).toString());
    this.#run("kube-apiserver", {
      "bind-address": LOOPBACK,
      "advertise-address": LOOPBACK,
      "secure-port": port,
      "etcd-servers": etcdUrl,
      "cert-dir": this.#folder,
      "anonymous-auth": false,
      "token-auth-file": this.#write("tokens.csv", `${this.#token},recorder,recorder,system:masters\n`),
      "service-account-issuer": server,
      "service-account-key-file": key,
      "service-account-signing-key-file": key,
      "service-cluster-ip-range": "127.0.1.0/24",
      // Kubernetes refuses to publish a loopback address as the endpoint of its own service.
      "endpoint-reconciler-type": "none",
      "disable-admission-plugins": "ServiceAccount",
    });
    // The server signs its own certificate, and the clients trust no other.
    const certificate = join(this.#folder, "apiserver.crt");
    const isReady = async (): Promise<unknown> => {
      this.#agent?.destroy();
      this.#agent = new Agent({ keepAlive: true, ca: readFileSync(certificate) });
      return this.call("GET", "/readyz");
    };
    this.#port = port;
    await this.waitFor("the API server", () => isReady().catch(() => false));
    const config = {
      clusters: [{ name: "local", cluster: { server, "certificate-authority": certificate } }],
      users: [{ name: "recorder", user: { token: this.#token } }],
      contexts: [{ name: "local", context: { cluster: "local", user: "recorder" } }],
      "current-context": "local",
    };
    this.#write("kubeconfig", JSON.stringify({ apiVersion: "v1", kind: "Config", ...config }));
  }

  /** The program inherits no environment, so it sees neither the user's kubeconfig nor a proxy. */
  #run(name: string, options: Parameters<typeof flags>[0], args: string[] = []): Program {
    const program = new Program(join(this.#bin, name), [...args, ...flags(options)], { HOME: this.#folder });
    this.#programs.push(program);
    return program;
  }

  #write(name: string, content: string): string {
    const path = join(this.#folder, name);
    writeFileSync(path, content, { mode: 0o600 });
    return path;
  }
}
