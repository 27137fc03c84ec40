# yaml-language-server: $schema=schema.json
#
# One workload on every platform: twelve servers in three racks, a Kubernetes cluster of three control-plane and 24 worker
# nodes, patches every month. `quorate compare scenarios/same-workload.yaml` puts the platforms side by side. What a variant
# changes besides its platform is what really differs there; it is said above it.
#
# Changes and software cost the same on all, and more than anything else. What is said below is of infrastructure alone.
#
# As written it is vSphere with HA and DRS at their defaults: one host's worth of reservations kept free, HA restarts without
# vCenter, DRS balances every minute while vCenter is there. vCenter is a VM on the same cluster, restarted first. A dead host
# costs a minute or two. Most downtime is that of the array, for past three minutes people have to reset each guest, and of lost
# top-of-rack switches, as isolated hosts leave their VMs on by default and nobody restarts them elsewhere.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.9533 % (99.9520 to 99.9547 %)
#     infrastructure alone 99.99736 % (99.99729 to 99.99744 %)
#   worker-capacity: available 99.9496 % (99.9479 to 99.9513 %)
#     infrastructure alone 99.99512 % (99.99506 to 99.99518 %)
#   management-plane: available 99.99693 % (99.99686 to 99.99700 %)
#   openstack/kubernetes-api: available 99.9536 % (99.9520 to 99.9551 %)
#     infrastructure alone 99.99763 % (99.99754 to 99.99772 %)
#   openstack/worker-capacity: available 99.9497 % (99.9478 to 99.9515 %)
#     infrastructure alone 99.99506 % (99.99493 to 99.99519 %)
#   openstack/keystone: available 99.9999860 % (99.9999854 to 99.9999865 %)
#   openstack/nova: available 99.9999746 % (99.9999737 to 99.9999754 %)
#   openstack/neutron: available 99.9999746 % (99.9999737 to 99.9999754 %)
#   openstack/cinder: available 99.9999746 % (99.9999737 to 99.9999754 %)
#   openstack/management-plane: available 99.9999746 % (99.9999737 to 99.9999754 %)
#   openstack-masakari/kubernetes-api: available 99.9555 % (99.9539 to 99.9570 %)
#     infrastructure alone 99.998890 % (99.998874 to 99.998908 %)
#   openstack-masakari/worker-capacity: available 99.9534 % (99.9522 to 99.9547 %)
#     infrastructure alone 99.998697 % (99.998681 to 99.998715 %)
#   openstack-masakari/keystone: available 99.99998597 % (99.99998546 to 99.99998643 %)
#   openstack-masakari/nova: available 99.9999748 % (99.9999738 to 99.9999757 %)
#   openstack-masakari/neutron: available 99.9999748 % (99.9999738 to 99.9999757 %)
#   openstack-masakari/cinder: available 99.9999748 % (99.9999738 to 99.9999757 %)
#   openstack-masakari/management-plane: available 99.9999748 % (99.9999738 to 99.9999757 %)
#   kubevirt/kubernetes-api: available 99.9531 % (99.9511 to 99.9550 %)
#     infrastructure alone 99.99780 % (99.99775 to 99.99786 %)
#   kubevirt/worker-capacity: available 99.9498 % (99.9476 to 99.9519 %)
#     infrastructure alone 99.99522 % (99.99517 to 99.99528 %)
#   kubevirt/management-plane: available 99.99998840 % (99.99998794 to 99.99998884 %)
#   kubevirt-fenced/kubernetes-api: available 99.9547 % (99.9527 to 99.9566 %)
#     infrastructure alone 99.99873 % (99.99864 to 99.99882 %)
#   kubevirt-fenced/worker-capacity: available 99.9539 % (99.9519 to 99.9558 %)
#     infrastructure alone 99.99841 % (99.99831 to 99.99850 %)
#   kubevirt-fenced/management-plane: available 99.99998825 % (99.99998796 to 99.99998852 %)
#   harvester/kubernetes-api: available 99.9536 % (99.9514 to 99.9557 %)
#     infrastructure alone 99.99807 % (99.99794 to 99.99819 %)
#   harvester/worker-capacity: available 99.9525 % (99.9502 to 99.9547 %)
#     infrastructure alone 99.99765 % (99.99752 to 99.99778 %)
#   harvester/management-plane: available 99.99998866 % (99.99998815 to 99.99998913 %)
#   kubermatic/kubernetes-api: available 99.9526 % (99.9505 to 99.9546 %)
#     infrastructure alone 99.99774 % (99.99767 to 99.99781 %)
#   kubermatic/worker-capacity: available 99.9510 % (99.9492 to 99.9528 %)
#     infrastructure alone 99.99516 % (99.99509 to 99.99523 %)
#   kubermatic/management-plane: available 99.99998617 % (99.99998578 to 99.99998653 %)
#   openshift/kubernetes-api: available 99.9528 % (99.9509 to 99.9547 %)
#     infrastructure alone 99.997788 % (99.997738 to 99.997838 %)
#   openshift/worker-capacity: available 99.9518 % (99.9502 to 99.9535 %)
#     infrastructure alone 99.99517 % (99.99512 to 99.99523 %)
#   openshift/management-plane: available 99.99998833 % (99.99998798 to 99.99998866 %)
#   bare-metal/kubernetes-api: available 99.9554 % (99.9547 to 99.9560 %)
#     infrastructure alone 99.999646 % (99.999625 to 99.999666 %)
#   bare-metal/worker-capacity: available 99.9470 % (99.9463 to 99.9477 %)
#     infrastructure alone 99.992117 % (99.992094 to 99.992140 %)
#   bare-metal/management-plane: available 99.999645 % (99.999624 to 99.999664 %)
#     infrastructure alone 99.999646 % (99.999625 to 99.999666 %)
#   proxmox/kubernetes-api: available 99.9540 % (99.9532 to 99.9550 %)
#     infrastructure alone 99.998893 % (99.998886 to 99.998900 %)
#   proxmox/worker-capacity: available 99.9538 % (99.9529 to 99.9547 %)
#     infrastructure alone 99.998786 % (99.998779 to 99.998792 %)
#   proxmox/management-plane: available 99.999998202 % (99.999998162 to 99.999998237 %)
#   nutanix/kubernetes-api: available 99.9463 % (99.9448 to 99.9480 %)
#     infrastructure alone 99.99070 % (99.99052 to 99.99088 %)
#   nutanix/worker-capacity: available 99.9454 % (99.9436 to 99.9471 %)
#     infrastructure alone 99.99069 % (99.99051 to 99.99087 %)
#   nutanix/management-plane: available 99.99999820 % (99.99999814 to 99.99999827 %)
#   kind/kubernetes-api: available 99.8842 % (99.8832 to 99.8852 %)
#     infrastructure alone 99.9285 % (99.9278 to 99.9291 %)
#   kind/worker-capacity: available 99.8834 % (99.8824 to 99.8844 %)
#     infrastructure alone 99.9280 % (99.9274 to 99.9287 %)
#   kind/management-plane: available 99.9285 % (99.9278 to 99.9291 %)
title: The same workload on VMware vSphere
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  array: {}
people:
  # Half an hour by night is what Google agrees with those on call for less urgent systems; the tails are an assumption.
  engineers:
    count: 2
    hours: Mon..Fri 08:00..18:00
    response: {median: 10m, p95: 1h}
    onCall: {median: 30m, p95: 4h}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, apart: host, failures: software-default}
      worker: {count: 24, cpu: 8, memory: 32GB, failures: software-default}
changes:
  patches: {to: prod, every: 30d, hours: Mon..Fri 22:00..04:00}
  # What is known of software is known of whole platforms with a change a week (quorate field-data software-default); here the API
  # and the workers have half each. "only: infrastructure" takes all of it away.
  api-change: {to: kubernetes-api, every: 14d, first: 1d, hours: Tue 10:00..16:00, failures: software-default}
  node-change: {to: worker-capacity, every: 14d, first: 8d, hours: Tue 10:00..16:00, failures: software-default}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.9%, failures: 0.5x software-default}
  worker-capacity: {needs: 80% of worker, failures: 0.5x software-default}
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
  # workers do somewhat worse than on KubeVirt without fencing.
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
      control-plane: {count: 3, cpu: 32, memory: 512GiB, priority: high, apart: host, failures: software-default}
      worker: {count: 8, cpu: 32, memory: 512GiB, failures: software-default}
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
