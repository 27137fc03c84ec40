# yaml-language-server: $schema=schema.json
#
# The same workload runs on every platform: twelve servers in three racks, a Kubernetes cluster with three
# control plane nodes and 24 workers, and monthly patches. Each variant changes the platform and whatever else
# really differs on that platform, as described in the comment above it.
#
# Question: How much does the choice of platform affect availability?
#
#     quorate compare scenarios/same-workload.yaml
#
# Result: Changes and software failures cause the same downtime on every platform. Except on Kind, that is
# most of the downtime. Every management plane has the same software faults too, which cost it about 4 h per
# year. The comments in this file therefore describe infrastructure-only downtime.
#
# The baseline is vSphere with the default settings of HA and DRS. Admission control keeps one host's worth of
# reservations free. HA restarts VMs without vCenter, and DRS rebalances every minute while vCenter is
# available. vCenter is a VM in the same cluster and is restarted first. A host failure causes 1 to 2 min of
# downtime for its VMs. Most downtime has two other causes. After a top-of-rack switch failure, the isolated
# hosts leave their VMs running by default, so the VMs are not restarted elsewhere. After an array outage,
# operators must reset some guests, on this platform as on the others.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.9536 % (99.9525 to 99.9547 %)
#     infrastructure only 99.99814 % (99.99804 to 99.99824 %)
#   worker-capacity: available 99.9501 % (99.9460 to 99.9544 %)
#     infrastructure only 99.9956 % (99.9941 to 99.9961 %)
#   management-plane: available 99.950 % (99.945 to 99.955 %)
#     infrastructure only 99.99750 % (99.99732 to 99.99768 %)
#   openstack/kubernetes-api: available 99.9542 % (99.9528 to 99.9555 %)
#     infrastructure only 99.99779 % (99.99757 to 99.99800 %)
#   openstack/worker-capacity: available 99.946 % (99.936 to 99.956 %)
#     infrastructure only 99.99455 % (99.99424 to 99.99475 %)
#   openstack/keystone: available 99.9999801 % (99.9999765 to 99.9999827 %)
#   openstack/nova: available 99.999967 % (99.999961 to 99.999972 %)
#   openstack/neutron: available 99.999967 % (99.999961 to 99.999972 %)
#   openstack/cinder: available 99.999967 % (99.999961 to 99.999972 %)
#   openstack/management-plane: available 99.952 % (99.947 to 99.958 %)
#     infrastructure only 99.999967 % (99.999961 to 99.999972 %)
#   openstack-masakari/kubernetes-api: available 99.9536 % (99.9517 to 99.9554 %)
#     infrastructure only 99.99820 % (99.99797 to 99.99839 %)
#   openstack-masakari/worker-capacity: available 99.950 % (99.938 to 99.960 %)
#     infrastructure only 99.99730 % (99.99711 to 99.99747 %)
#   openstack-masakari/keystone: available 99.9999783 % (99.9999746 to 99.9999809 %)
#   openstack-masakari/nova: available 99.999966 % (99.999960 to 99.999970 %)
#   openstack-masakari/neutron: available 99.999966 % (99.999960 to 99.999970 %)
#   openstack-masakari/cinder: available 99.999966 % (99.999960 to 99.999970 %)
#   openstack-masakari/management-plane: available 99.963 % (99.948 to 99.976 %)
#     infrastructure only 99.999966 % (99.999960 to 99.999970 %)
#   kubevirt/kubernetes-api: available 99.9553 % (99.9531 to 99.9570 %)
#     infrastructure only 99.99806 % (99.99789 to 99.99821 %)
#   kubevirt/worker-capacity: available 99.947 % (99.934 to 99.959 %)
#     infrastructure only 99.99491 % (99.99475 to 99.99507 %)
#   kubevirt/management-plane: available 99.954 % (99.945 to 99.961 %)
#     infrastructure only 99.9999905 % (99.9999856 to 99.9999941 %)
#   kubevirt-fenced/kubernetes-api: available 99.9542 % (99.9526 to 99.9557 %)
#     infrastructure only 99.99875 % (99.99867 to 99.99883 %)
#   kubevirt-fenced/worker-capacity: available 99.951 % (99.945 to 99.956 %)
#     infrastructure only 99.99814 % (99.99803 to 99.99826 %)
#   kubevirt-fenced/management-plane: available 99.9534 % (99.9491 to 99.9576 %)
#     infrastructure only 99.999989 % (99.999956 to 99.999995 %)
#   harvester/kubernetes-api: available 99.9543 % (99.9528 to 99.9557 %)
#     infrastructure only 99.99824 % (99.99815 to 99.99832 %)
#   harvester/worker-capacity: available 99.950 % (99.944 to 99.956 %)
#     infrastructure only 99.99804 % (99.99795 to 99.99812 %)
#   harvester/management-plane: available 99.949 % (99.943 to 99.955 %)
#     infrastructure only 99.999980 % (99.999936 to 99.999988 %)
#   kubermatic/kubernetes-api: available 99.9548 % (99.9528 to 99.9564 %)
#     infrastructure only 99.99801 % (99.99780 to 99.99819 %)
#   kubermatic/worker-capacity: available 99.945 % (99.936 to 99.954 %)
#     infrastructure only 99.99468 % (99.99444 to 99.99486 %)
#   kubermatic/management-plane: available 99.949 % (99.943 to 99.954 %)
#     infrastructure only 99.999987 % (99.999981 to 99.999992 %)
#   openshift/kubernetes-api: available 99.9544 % (99.9525 to 99.9565 %)
#     infrastructure only 99.99785 % (99.99768 to 99.99799 %)
#   openshift/worker-capacity: available 99.945 % (99.939 to 99.952 %)
#     infrastructure only 99.99460 % (99.99430 to 99.99487 %)
#   openshift/management-plane: available 99.956 % (99.947 to 99.963 %)
#     infrastructure only 99.9999891 % (99.9999838 to 99.9999933 %)
#   bare-metal/kubernetes-api: available 99.9538 % (99.9527 to 99.9547 %)
#     infrastructure only 99.99818 % (99.99781 to 99.99863 %)
#   bare-metal/worker-capacity: available 99.9480 % (99.9442 to 99.9516 %)
#     infrastructure only 99.99248 % (99.99206 to 99.99302 %)
#   bare-metal/management-plane: available 99.949 % (99.917 to 99.959 %)
#     infrastructure only 99.998 % (99.976 to 99.999 %)
#   proxmox/kubernetes-api: available 99.9543 % (99.9531 to 99.9553 %)
#     infrastructure only 99.99885 % (99.99879 to 99.99890 %)
#   proxmox/worker-capacity: available 99.954 % (99.948 to 99.958 %)
#     infrastructure only 99.99849 % (99.99843 to 99.99856 %)
#   proxmox/management-plane: available 99.9520 % (99.9472 to 99.9568 %)
#     infrastructure only 99.9999986 % (99.9999977 to 99.9999990 %)
#   nutanix/kubernetes-api: available 99.9454 % (99.9445 to 99.9463 %)
#     infrastructure only 99.99021 % (99.98985 to 99.99055 %)
#   nutanix/worker-capacity: available 99.9448 % (99.9418 to 99.9471 %)
#     infrastructure only 99.98964 % (99.98925 to 99.99001 %)
#   nutanix/management-plane: available 99.9545 % (99.9510 to 99.9581 %)
#     infrastructure only 99.9999981 % (99.9999974 to 99.9999985 %)
#   kind/kubernetes-api: available 99.8849 % (99.8822 to 99.8879 %)
#     infrastructure only 99.9288 % (99.9272 to 99.9311 %)
#   kind/worker-capacity: available 99.880 % (99.874 to 99.886 %)
#     infrastructure only 99.9284 % (99.9267 to 99.9307 %)
#   kind/management-plane: available 99.855 % (99.827 to 99.875 %)
#     infrastructure only 99.898 % (99.867 to 99.914 %)
title: The same workload on VMware vSphere
platformSoftware: true
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  array: {}
people:
  # The on-call median of 30 min is the response time that Google agrees with its on-call engineers for less
  # urgent systems. The p95 values are assumptions.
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
  # The software failure rates describe a whole platform with one change per week (see
  # `quorate field-data software-default`), so the API and the workers each get half. `only: infrastructure`
  # excludes these failures.
  api-change: {to: kubernetes-api, every: 14d, first: 1d, hours: Tue 10:00..16:00, failures: software-default}
  node-change: {to: worker-capacity, every: 14d, first: 8d, hours: Tue 10:00..16:00, failures: software-default}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.9%, failures: 0.5x software-default}
  worker-capacity: {needs: 80% of worker, failures: 0.5x software-default}
variants:
  # The control plane (Galera, RabbitMQ and the APIs) runs on three dedicated machines, one per rack, and is
  # down for seconds per year. Nova does not restart instances automatically, so on-call engineers evacuate a
  # failed compute host.
  openstack:
    title: The same workload on OpenStack
    clusters.prod.platform: openstack
    clusters.prod.management: management-plane
    clusters.controllers: &controllers
      platform: plain
      management: none
      hosts: {host: {count: 3, cpu: 32, memory: 128GiB, in: rack, start: 10m, failures: hypervisor-host-default}}
    # Every API depends on Keystone, which depends on the database. Nova, Neutron and Cinder also depend on
    # the message queue.
    services.keystone: &keystone {quorum: {galera: controllers}}
    services.nova: &nova {needs: keystone, quorum: {rabbitmq: controllers}}
    services.neutron: &neutron {needs: [keystone, rabbitmq]}
    services.cinder: &cinder {needs: [keystone, rabbitmq]}
    services.management-plane: &openstack {needs: [keystone, nova, neutron, cinder]}
  # Masakari evacuates a compute host about 4 to 6 min after it fails, three instances at a time, provided
  # that most compute hosts are healthy. A host behind a failed switch is fenced first. A rack without power
  # cannot be fenced, so its instances wait for the engineers.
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
  # Three servers run only the control plane, and the other nine run the VMs. The VMs are live-migrated during
  # a drain, as the user guide advises (by default they are restarted). There is no fencing by default, so the
  # VMs of a failed server restart only after an on-call engineer marks it as out of service. The API suffers
  # less than the workers, because it survives unless two of its three control plane nodes share the rack.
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
  # This variant adds node health check and self node remediation (medik8s). A server that is NotReady for
  # 5 min is reset, and its VMs restart elsewhere about 10 min after the failure, provided that most compute
  # servers are healthy.
  kubevirt-fenced:
    title: The same workload on KubeVirt with self remediation
    clusters.prod.platform: kubevirt
    clusters.prod.recovery: self-remediation
    clusters.prod.eviction: migrate
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane: *etcd
  # All twelve servers run VMs and store Longhorn replicas, three per volume. Three servers also run the
  # control plane. Rebuilds and migrations share the 25 Gb/s link. There is no array, and the Longhorn
  # software is assumed to fail as often as an array would. A server failure stalls every VM with a replica on
  # that server for 8 s, which causes many short outages. Most downtime comes from failures of the Longhorn
  # software, because a VM must be reset after 16 s without its volume.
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
  # This variant follows "High-Availability Deployment". Three control plane nodes, one per rack, also run the
  # two Kube-OVN databases, each of which is a Raft group. Creating or migrating a VM requires the network, so
  # the management plane is down when any of the three quorums is lost. The quorums share servers and fail
  # together, so only their leader elections add to the downtime of KubeVirt.
  kubermatic:
    title: The same workload on Kubermatic Virtualization
    clusters.prod.platform: kubermatic
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane:
      quorum: {platform-etcd: prod/controller, ovn-northbound: prod/controller, ovn-southbound: prod/controller}
  # A default installation of the platform in "Red Hat OpenShift Virtualization High-Level Design": three
  # control plane nodes, nine nodes for VMs, and live migration during a drain. Fencing is an add-on, so an
  # operator must mark a failed server as out of service. OpenShift detects the failure 10 s sooner than
  # upstream KubeVirt, which is negligible compared with the operator's response time.
  openshift:
    title: The same workload on OpenShift Virtualization
    clusters.prod.platform: openshift
    clusters.prod.hosts: *split
    clusters.prod.instances.control-plane.in: compute
    clusters.prod.instances.worker.in: compute
    services.management-plane: *etcd
  # Bare metal with Talos or MAAS, as in "Module 5.1: Private Cloud Platforms". Each node is a whole server
  # and cannot migrate, so eight workers replace the 24 of the other platforms. Three servers are control
  # plane nodes, and the twelfth is a spare that an operator provisions to replace a failed server. A node on
  # the spare starts without data, so an etcd member there must join again. With no array to fail, the API is
  # rarely down. The workers have somewhat more downtime than on KubeVirt without fencing.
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
      control-plane:
        count: 3
        cpu: 32
        memory: 512GiB
        priority: high
        apart: host
        in: {controller-01: 1, controller-02: 1, controller-03: 1}
        failures: software-default
      worker: {count: 8, cpu: 32, memory: 512GiB, failures: software-default}
    services.management-plane: {needs: etcd}
  # The HA manager protects all guests. The management plane is the corosync quorum of the twelve hosts, and a
  # watchdog resets any host that is outside the quorum for 60 s. A host failure causes about 3 min of
  # downtime for its guests. So does a switch failure, because the isolated hosts reset themselves and the
  # other hosts restart their guests.
  proxmox:
    title: The same workload on Proxmox VE
    clusters.prod.platform: proxmox
  # With the default settings, restarts are best effort and depend on free capacity, VMs move back when their
  # host returns, and the dynamic scheduler runs every 15 min. All data has two replicas on different hosts.
  # There is no array, and the storage software (AOS) is assumed to fail as often as an array would. A rack
  # holds four hosts, so a rack failure makes both replicas of some data unreachable. That causes most of the
  # downtime, and `apart: rack` in the storage settings prevents it. Any host failure pauses the disks of all
  # VMs for a few seconds.
  nutanix:
    title: The same workload on Nutanix AHV
    domains.array: null
    domains.aos: {kind: array}
    clusters.prod.platform: nutanix
    clusters.prod.storage: {aos: {}}
    clusters.prod.hosts.host.needs: aos
  # All 27 nodes are containers on one server. "Reference Architecture: Hypervisor" uses Kind only for
  # development. Three etcd members are no better than one here, and patching the server takes everything
  # down. The server is four times as large as the others, because the nodes would otherwise be starved.
  kind:
    title: The same workload on Kind
    domains.array: null
    domains.rack.needs: null
    clusters.prod.platform: kind
    clusters.prod.management: management-plane
    clusters.prod.storage: null
    clusters.prod.hosts.host.count: null
    clusters.prod.hosts.host.cpu: 128
    clusters.prod.hosts.host.memory: 2TiB
    clusters.prod.hosts.host.in: rack-1
    clusters.prod.hosts.host.needs: [1 of feed, tor-1]
    clusters.prod.hosts.host.failures: hypervisor-host-default
    clusters.prod.instances.control-plane.apart: null
    services.management-plane: {needs: etcd}
