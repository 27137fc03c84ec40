/** Generates small services in clusters of any size. */

/** Each service needs two of three VMs, and nothing restarts. It is down for 394.8 s in the first year. */
export function twoOfThree(hosts: number, services: number): string {
  const numbers = Array.from({ length: services }, (_, i) => i + 1);
  return `
only: infrastructure
clusters:
  prod:
    platform: plain
    recovery: none
    hosts: {host: {count: ${hosts}, cpu: 32, memory: 512GiB, failures: {from: none, hardware: {mtbf: 2y, mttr: 36h}}}}
    instances:
${numbers.map((n) => `      etcd${n}x: {count: 3, cpu: 4, memory: 16GiB, apart: host}`).join("\n")}
      other: {count: ${2 * hosts}, cpu: 4, memory: 16GiB}
services:
${numbers.map((n) => `  api-${n}: {needs: 2 of etcd${n}x, objective: 99.999%}`).join("\n")}
`;
}

/** Three members of etcd have local disks on OpenStack, so the other hosts cannot affect them. */
export function cloud(hosts: number): string {
  return `
only: infrastructure
clusters:
  prod:
    platform: openstack
    management: none
    storage: local
    hosts:
      host:
        count: ${hosts}
        cpu: 32
        memory: 512GiB
        failures: {from: none, crash: {mtbf: 1y, mttr: 10m}, hardware: {mtbf: 5y, mttr: 5d}}
    instances:
      control-plane: {count: 3, cpu: 4, memory: 16GiB, apart: host, failures: none}
      other: {count: ${2 * hosts}, cpu: 4, memory: 16GiB, failures: none}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.999%}
`;
}

/** Up to ten Kubernetes clusters share three rooms of OpenStack, with 18 hosts for each cluster. */
export function rooms(clusters: number): string {
  const forEach = (line: (letter: string) => string): string =>
    [..."abcdefghij".slice(0, clusters)].map(line).join("\n");
  return `
only: infrastructure
domains:
  room: {count: 3}
  rack: {count: ${clusters === 1 ? 6 : 12}, in: room, needs: switch}
  switch: {per: rack}
clusters:
  prod:
    platform: openstack
    hosts: {host: {count: ${18 * clusters}, cpu: 32, memory: 512GiB, in: rack}}
    storage: {replicated: {copies: 3, apart: room}}
    instances:
${forEach(
  (x) => `      cp-${x}: {count: 3, cpu: 4, memory: 16GiB, apart: room}
      worker-${x}: {count: 12, cpu: 16, memory: 64GiB, spread: room}`,
)}
changes:
  patching: {to: prod, every: 90d}
services:
${forEach(
  (x) => `  api-${x}: {quorum: {etcd: cp-${x}}, objective: 99.999%}
  workers-${x}: {needs: 50% of worker-${x}, objective: 99.99%}`,
)}
`;
}
