# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From Kubernetes nodes: 2 clusters, 4 hosts, 4 Kubernetes nodes.
#
# Rounded
# - hosts of nearly one size are one group
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - the nodes are taken for bare metal; if they are VMs, name their hypervisor's export too
#
# Not in the files
# - racks, switches and feeds: until they are filled in they never fail

clusters:
  cluster-0-metal:   # 3 hosts, 0 VMs
    platform: bare-metal
    hosts:
      cluster-0-control-plane-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: esx1}}
      cluster-0-worker-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: esx2}}
      cluster-0-worker-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {none: esx3}}
  cluster-1-metal:   # 1 host, 0 VMs
    platform: bare-metal
    hosts:
      cluster-1-control-plane-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: lab101}}

services:
  cluster-0-api: {quorum: {cluster-0-etcd: cluster-0-metal/cluster-0-control-plane-32x256}}   # assumed
  # assumed
  cluster-0-workers: {needs: 80% of cluster-0-metal/cluster-0-worker-32x256 + cluster-0-metal/cluster-0-worker-32x512}
  cluster-1-api: {quorum: {cluster-1-etcd: cluster-1-metal/cluster-1-control-plane-32x256}}   # assumed
  cluster-1-workers: {needs: 80% of cluster-1-metal/cluster-1-control-plane-32x256}   # assumed
