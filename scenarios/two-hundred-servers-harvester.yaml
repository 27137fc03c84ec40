# yaml-language-server: $schema=schema.json
#
# Two hundred servers host eight Kubernetes clusters, each with 3 control plane nodes and 75 workers. The
# largest Harvester installations reportedly have 10 to 30 nodes, so the servers form eight Harvester clusters
# of 25. VMs cannot move between these clusters.
#
# Assumption: The Longhorn software never fails, unlike Ceph in two-hundred-servers-openstack.yaml. Each of
# the eight Longhorn installations would take down only one of the eight Kubernetes clusters.
#
# Question (from "Module 5.1: Private Cloud Platforms"): Why would you choose OpenStack over Harvester for 200
# servers? Compare with two-hundred-servers-openstack.yaml, which has the same workload.
#
# Result: Each API is down for seconds per year, mostly through volume pauses. There are eight Harvester
# control planes to operate, but the loss of one affects 25 hosts rather than 200.
#
# Answer (95 % intervals of quorate run):
#   h1-management: available 99.9999887 % (99.9999860 to 99.9999904 %)
#   h2-management: available 99.9999866 % (99.9999836 to 99.9999884 %)
#   h3-management: available 99.9999882 % (99.9999859 to 99.9999898 %)
#   h4-management: available 99.9999879 % (99.9999853 to 99.9999903 %)
#   h5-management: available 99.9999879 % (99.9999852 to 99.9999896 %)
#   h6-management: available 99.9999874 % (99.9999830 to 99.9999901 %)
#   h7-management: available 99.9999874 % (99.9999848 to 99.9999891 %)
#   h8-management: available 99.9999872 % (99.9999831 to 99.9999892 %)
#   kubernetes-api: available 99.999958 % (99.999947 to 99.999963 %)
#   every-kubernetes-api: available 99.999697 % (99.999676 to 99.999712 %)
#   worker-capacity: available 99.999976 % (99.999951 to 99.999977 %)
#   management-plane: available 99.999909 % (99.999900 to 99.999918 %)
title: Two hundred servers on Harvester
domains:
  feed: {count: 2}
  rack: {count: 10, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 10, in: rack}
people:
  engineers: {count: 4}
clusters:
  h1:
    platform: harvester
    management: h1-management
    hosts: &hosts
      controller: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}
      compute: {count: 22, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}
    instances: &instances
      control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 75, cpu: 8, memory: 32GB}
  h2: {platform: harvester, management: h2-management, hosts: *hosts, instances: *instances}
  h3: {platform: harvester, management: h3-management, hosts: *hosts, instances: *instances}
  h4: {platform: harvester, management: h4-management, hosts: *hosts, instances: *instances}
  h5: {platform: harvester, management: h5-management, hosts: *hosts, instances: *instances}
  h6: {platform: harvester, management: h6-management, hosts: *hosts, instances: *instances}
  h7: {platform: harvester, management: h7-management, hosts: *hosts, instances: *instances}
  h8: {platform: harvester, management: h8-management, hosts: *hosts, instances: *instances}
changes:
  patches: {to: [h1, h2, h3, h4, h5, h6, h7, h8], every: 30d}
services:
  h1-management: {quorum: {h1-platform: h1/controller}}
  h2-management: {quorum: {h2-platform: h2/controller}}
  h3-management: {quorum: {h3-platform: h3/controller}}
  h4-management: {quorum: {h4-platform: h4/controller}}
  h5-management: {quorum: {h5-platform: h5/controller}}
  h6-management: {quorum: {h6-platform: h6/controller}}
  h7-management: {quorum: {h7-platform: h7/controller}}
  h8-management: {quorum: {h8-platform: h8/controller}}
  # The API of one Kubernetes cluster. `every-kubernetes-api` requires the APIs of all eight.
  kubernetes-api: {quorum: {h1-etcd: h1/control}, objective: 99.95%}
  every-kubernetes-api:
    needs: h1-etcd
    quorum:
      h2-etcd: h2/control
      h3-etcd: h3/control
      h4-etcd: h4/control
      h5-etcd: h5/control
      h6-etcd: h6/control
      h7-etcd: h7/control
      h8-etcd: h8/control
  worker-capacity:
    needs:
      - 80% of h1/worker
      - 80% of h2/worker
      - 80% of h3/worker
      - 80% of h4/worker
      - 80% of h5/worker
      - 80% of h6/worker
      - 80% of h7/worker
      - 80% of h8/worker
  management-plane:
    needs:
      - h1-management
      - h2-management
      - h3-management
      - h4-management
      - h5-management
      - h6-management
      - h7-management
      - h8-management
