# yaml-language-server: $schema=schema.json
#
# One workload on every platform: twelve servers in three racks, a Kubernetes cluster of three control-plane and 24 worker
# nodes, patches every month. `quorate compare scenarios/same-workload.yaml` puts the platforms side by side. What a variant
# changes besides its platform is what really differs there; it is said above it.
#
# As written it is vSphere with HA and DRS at their defaults: one host's worth of reservations kept free, HA restarts without
# vCenter, DRS balances every minute while vCenter is there. vCenter is a VM on the same cluster, restarted first. A dead host
# costs a minute or two. Most downtime is that of the array, for past three minutes people have to reset each guest, and of lost
# top-of-rack switches, as isolated hosts leave their VMs on by default and nobody restarts them elsewhere.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99606 % (99.99594 to 99.99619 %)
#   worker-capacity: available 99.99364 % (99.99355 to 99.99374 %)
#   management-plane: available 99.99545 % (99.99532 to 99.99557 %)
#   openstack/kubernetes-api: available 99.99721 % (99.99713 to 99.99731 %)
#   openstack/worker-capacity: available 99.99306 % (99.99299 to 99.99314 %)
#   openstack/keystone: available 99.99998631 % (99.99998592 to 99.99998666 %)
#   openstack/nova: available 99.9999751 % (99.9999745 to 99.9999758 %)
#   openstack/neutron: available 99.9999751 % (99.9999745 to 99.9999758 %)
#   openstack/cinder: available 99.9999751 % (99.9999745 to 99.9999758 %)
#   openstack/management-plane: available 99.9999751 % (99.9999745 to 99.9999758 %)
#   openstack-masakari/kubernetes-api: available 99.998883 % (99.998865 to 99.998901 %)
#   openstack-masakari/worker-capacity: available 99.998690 % (99.998675 to 99.998703 %)
#   openstack-masakari/keystone: available 99.9999866 % (99.9999860 to 99.9999871 %)
#   openstack-masakari/nova: available 99.9999756 % (99.9999744 to 99.9999766 %)
#   openstack-masakari/neutron: available 99.9999756 % (99.9999744 to 99.9999766 %)
#   openstack-masakari/cinder: available 99.9999756 % (99.9999744 to 99.9999766 %)
#   openstack-masakari/management-plane: available 99.9999756 % (99.9999744 to 99.9999766 %)
#   kubevirt/kubernetes-api: available 99.99751 % (99.99744 to 99.99758 %)
#   kubevirt/worker-capacity: available 99.99413 % (99.99407 to 99.99420 %)
#   kubevirt/management-plane: available 99.99998901 % (99.99998863 to 99.99998937 %)
#   kubevirt-fenced/kubernetes-api: available 99.998814 % (99.998795 to 99.998834 %)
#   kubevirt-fenced/worker-capacity: available 99.998480 % (99.998462 to 99.998498 %)
#   kubevirt-fenced/management-plane: available 99.99998879 % (99.99998844 to 99.99998911 %)
#   harvester/kubernetes-api: available 99.99670 % (99.99655 to 99.99683 %)
#   harvester/worker-capacity: available 99.99628 % (99.99614 to 99.99642 %)
#   harvester/management-plane: available 99.99998885 % (99.99998838 to 99.99998931 %)
#   kubermatic/kubernetes-api: available 99.99745 % (99.99736 to 99.99755 %)
#   kubermatic/worker-capacity: available 99.99413 % (99.99403 to 99.99422 %)
#   kubermatic/management-plane: available 99.9999864 % (99.9999858 to 99.9999869 %)
#   openshift/kubernetes-api: available 99.99750 % (99.99743 to 99.99757 %)
#   openshift/worker-capacity: available 99.99417 % (99.99410 to 99.99423 %)
#   openshift/management-plane: available 99.99998883 % (99.99998847 to 99.99998918 %)
#   bare-metal/kubernetes-api: available 99.999717 % (99.999699 to 99.999733 %)
#   bare-metal/worker-capacity: available 99.992114 % (99.992094 to 99.992134 %)
#   bare-metal/management-plane: available 99.999717 % (99.999699 to 99.999733 %)
#   proxmox/kubernetes-api: available 99.998891 % (99.998851 to 99.998931 %)
#   proxmox/worker-capacity: available 99.998784 % (99.998745 to 99.998824 %)
#   proxmox/management-plane: available 99.99999815 % (99.99999807 to 99.99999823 %)
#   nutanix/kubernetes-api: available 99.99063 % (99.99025 to 99.99089 %)
#   nutanix/worker-capacity: available 99.99058 % (99.99021 to 99.99084 %)
#   nutanix/management-plane: available 99.99999821 % (99.99999813 to 99.99999829 %)
#   kind/kubernetes-api: available 99.9293 % (99.9286 to 99.9299 %)
#   kind/worker-capacity: available 99.9289 % (99.9282 to 99.9295 %)
#   kind/management-plane: available 99.9293 % (99.9286 to 99.9299 %)
title: The same workload on VMware vSphere
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  array: {}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, apart: host}
      worker: {count: 24, cpu: 8, memory: 32GB}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
variants:
  # Its control plane is on three machines of their own, one in each rack: Galera, RabbitMQ and the APIs, away for seconds a
  # year. Nova restarts nothing by itself: people who are paged evacuate what ran on a lost compute.
  openstack:
    title: The same workload on OpenStack
    clusters.prod.platform: openstack
    clusters.prod.management: management-plane
    clusters.controllers: &controllers
      platform: plain
      management: none
      hosts: {host: {count: 3, cpu: 32, memory: 128GiB, in: rack, start: 10m, failures: hypervisor-host-default}}
    # Every API asks Keystone, which needs the database; Nova, Neutron and Cinder need the messages too.
    services.keystone: &keystone {quorum: {galera: controllers}}
    services.nova: &nova {needs: keystone, quorum: {rabbitmq: controllers}}
    services.neutron: &neutron {needs: [keystone, rabbitmq]}
    services.cinder: &cinder {needs: [keystone, rabbitmq]}
    services.management-plane: &openstack {needs: [keystone, nova, neutron, cinder]}
  # What ran on a lost compute is evacuated some four to six minutes after its death, three instances at a time, as long as
  # most computes are there. A compute behind a lost switch is fenced first.
  openstack-masakari:
    title: The same workload on OpenStack with Masakari
    clusters.prod.platform: openstack
    clusters.prod.management: management-plane
    clusters.prod.recovery: masakari
    clusters.controllers: *controllers
    services.keystone: *keystone
    services.nova: *nova
    services.neutron: *neutron
    services.cinder: *cinder
    services.management-plane: *openstack
  # Three of the servers carry the control plane and no VMs, the other nine the VMs, which ask for live migration, as the user
  # guide advises (the default is to restart them at a drain). There is no fencing, which is the default: people who are paged
  # mark a dead server as out of service, and only then what it ran starts elsewhere. The API does well all the same, for two of
  # three control planes seldom go together.
  kubevirt:
    title: The same workload on KubeVirt
    clusters.prod.platform: kubevirt
    clusters.prod.eviction: migrate
    clusters.prod.hosts: &split
      controller: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}
      compute: {count: 9, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane: &etcd {quorum: {platform-etcd: prod/controller}}
  # With a node health check and self node remediation (medik8s): a server that is not ready for five minutes is reset, and
  # what it ran is restarted elsewhere some ten minutes after its death, as long as most servers are healthy.
  kubevirt-fenced:
    title: The same workload on KubeVirt with self remediation
    clusters.prod.platform: kubevirt
    clusters.prod.recovery: self-remediation
    clusters.prod.eviction: migrate
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane: *etcd
  # All twelve servers run VMs and hold Longhorn replicas, three of each volume; three of them carry the control plane. Rebuilds
  # and migrations share the 25 Gb/s link. There is no array; Longhorn's own software is taken to fail as often; assumption.
  # Every loss of a server costs the VMs with a replica on it eight seconds, until Longhorn goes on without it: many short outages.
  # Most downtime is that of Longhorn's software, as each VM that was without its volume for 16 s needs a reset.
  harvester:
    title: The same workload on SUSE Harvester
    domains.array: null
    domains.longhorn: {kind: array}
    clusters.prod.platform: harvester
    clusters.prod.storage: null
    clusters.prod.hosts:
      controller: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
      compute: {count: 9, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
    services.management-plane: *etcd
  # After "High-Availability Deployment": three control-plane nodes over the racks, which also hold the two databases of the
  # Kube-OVN network, each a Raft group. New and migrated VMs need the network, so management counts as lost when any of the
  # three majorities is. All are on the same servers and go together: only the elections come on top of what KubeVirt gives.
  kubermatic:
    title: The same workload on Kubermatic Virtualization
    clusters.prod.platform: kubermatic
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane:
      quorum: {platform-etcd: prod/controller, ovn-northbound: prod/controller, ovn-southbound: prod/controller}
  # As installed: three control-plane nodes, nine nodes for VMs, live migration at a drain. Fencing is an add-on: without it
  # people mark a dead server as out of service. It finds one ten seconds sooner than plain KubeVirt, which matters little to
  # them. The platform is that of "Red Hat OpenShift Virtualization High-Level Design".
  openshift:
    title: The same workload on OpenShift Virtualization
    clusters.prod.platform: openshift
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane: *etcd
  # A server is a node, and nothing moves. The three control-plane nodes and eight workers are as large as their servers, so that
  # eight workers stand for the 24 of the other platforms; the twelfth server is a spare that an operator provisions in place
  # of a lost one. A node on the spare begins empty: an etcd member there joins anew. The platform is that of "Module 5.1:
  # Private Cloud Platforms", bare metal with Talos or MAAS. Without an array to lose the API is hardly ever away; the
  # workers do as well as on KubeVirt without fencing.
  bare-metal:
    title: The same workload on bare metal
    domains.array: null
    clusters.prod.platform: bare-metal
    clusters.prod.management: management-plane
    clusters.prod.recovery: people
    clusters.prod.spare: {dedicated: 1}
    clusters.prod.storage: null
    clusters.prod.hosts: *split
    clusters.prod.instances:
      control-plane: {count: 3, cpu: 32, memory: 512GiB, priority: high, apart: host}
      worker: {count: 8, cpu: 32, memory: 512GiB}
    services.management-plane: {needs: etcd}
  # All guests are given to the HA manager. The management plane is the corosync majority of the twelve hosts; a host that is
  # out of it for 60 s is reset by its watchdog. A dead host costs some three minutes, and so does a lost switch, as hosts
  # that are cut off reset themselves and the others start their guests.
  proxmox:
    title: The same workload on Proxmox VE
    clusters.prod.platform: proxmox
  # At its defaults: restarts as far as there is room (best effort), VMs go back when their host does, the dynamic scheduler looks
  # every 15 min. Disks are on the hosts, two copies of everything on different hosts; there is no array, and the storage
  # software (AOS) is taken to fail as often as one; assumption. A rack holds four hosts, so that losing one makes both copies of
  # some data unreachable, which is most of the downtime; `apart: rack` avoids that. Losing any host pauses the disks of all VMs
  # for some seconds.
  nutanix:
    title: The same workload on Nutanix AHV
    domains.array: null
    domains.aos: {kind: array}
    clusters.prod.platform: nutanix
    clusters.prod.storage: {aos: {}}
    clusters.prod.hosts.host.needs: aos
  # All 27 nodes are containers on one of the twelve servers, as in "Reference Architecture: Hypervisor", which keeps Kind for
  # development. Three etcd members are no better than one, and a patch of the server is an outage of everything.
  kind:
    title: The same workload on Kind
    domains.array: null
    domains.rack.needs: null
    clusters.prod.platform: kind
    clusters.prod.management: management-plane
    clusters.prod.storage: null
    clusters.prod.hosts.host.count: null
    clusters.prod.hosts.host.in: rack-1
    clusters.prod.hosts.host.needs: [1 of feed, tor-1]
    clusters.prod.hosts.host.failures: hypervisor-host-default
    clusters.prod.instances.control-plane.apart: null
    services.management-plane: {needs: etcd}
