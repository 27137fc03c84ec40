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
#   kubernetes-api: available 99.9534 % (99.9524 to 99.9544 %)
#     infrastructure only 99.99821 % (99.99812 to 99.99830 %)
#   worker-capacity: available 99.9507 % (99.9461 to 99.9550 %)
#     infrastructure only 99.9955 % (99.9932 to 99.9960 %)
#   management-plane: available 99.9517 % (99.9483 to 99.9553 %)
#     infrastructure only 99.99748 % (99.99729 to 99.99765 %)
#   openstack/kubernetes-api: available 99.9542 % (99.9527 to 99.9557 %)
#     infrastructure only 99.99779 % (99.99756 to 99.99801 %)
#   openstack/worker-capacity: available 99.950 % (99.935 to 99.961 %)
#     infrastructure only 99.99474 % (99.99449 to 99.99494 %)
#   openstack/keystone: available 99.9999793 % (99.9999757 to 99.9999818 %)
#   openstack/nova: available 99.999968 % (99.999961 to 99.999973 %)
#   openstack/neutron: available 99.999968 % (99.999961 to 99.999973 %)
#   openstack/cinder: available 99.999968 % (99.999961 to 99.999973 %)
#   openstack/management-plane: available 99.960 % (99.942 to 99.972 %)
#     infrastructure only 99.999968 % (99.999961 to 99.999973 %)
#   openstack-masakari/kubernetes-api: available 99.9547 % (99.9526 to 99.9569 %)
#     infrastructure only 99.99828 % (99.99813 to 99.99843 %)
#   openstack-masakari/worker-capacity: available 99.949 % (99.944 to 99.954 %)
#     infrastructure only 99.99728 % (99.99710 to 99.99744 %)
#   openstack-masakari/keystone: available 99.9999798 % (99.9999756 to 99.9999826 %)
#   openstack-masakari/nova: available 99.999968 % (99.999959 to 99.999973 %)
#   openstack-masakari/neutron: available 99.999968 % (99.999959 to 99.999973 %)
#   openstack-masakari/cinder: available 99.999968 % (99.999959 to 99.999973 %)
#   openstack-masakari/management-plane: available 99.955 % (99.947 to 99.961 %)
#     infrastructure only 99.999967 % (99.999959 to 99.999973 %)
#   kubevirt/kubernetes-api: available 99.9535 % (99.9517 to 99.9555 %)
#     infrastructure only 99.99784 % (99.99758 to 99.99804 %)
#   kubevirt/worker-capacity: available 99.948 % (99.940 to 99.956 %)
#     infrastructure only 99.99484 % (99.99459 to 99.99508 %)
#   kubevirt/management-plane: available 99.953 % (99.947 to 99.959 %)
#     infrastructure only 99.999991 % (99.999985 to 99.999995 %)
#   kubevirt-fenced/kubernetes-api: available 99.9549 % (99.9536 to 99.9564 %)
#     infrastructure only 99.99867 % (99.99857 to 99.99875 %)
#   kubevirt-fenced/worker-capacity: available 99.952 % (99.945 to 99.957 %)
#     infrastructure only 99.99813 % (99.99803 to 99.99823 %)
#   kubevirt-fenced/management-plane: available 99.955 % (99.948 to 99.961 %)
#     infrastructure only 99.999993 % (99.999983 to 99.999996 %)
#   harvester/kubernetes-api: available 99.9538 % (99.9525 to 99.9551 %)
#     infrastructure only 99.99843 % (99.99829 to 99.99854 %)
#   harvester/worker-capacity: available 99.949 % (99.938 to 99.958 %)
#     infrastructure only 99.99818 % (99.99803 to 99.99832 %)
#   harvester/management-plane: available 99.957 % (99.948 to 99.965 %)
#     infrastructure only 99.9999871 % (99.9999829 to 99.9999901 %)
#   kubermatic/kubernetes-api: available 99.9546 % (99.9526 to 99.9568 %)
#     infrastructure only 99.99793 % (99.99772 to 99.99808 %)
#   kubermatic/worker-capacity: available 99.946 % (99.937 to 99.954 %)
#     infrastructure only 99.99478 % (99.99459 to 99.99494 %)
#   kubermatic/management-plane: available 99.950 % (99.942 to 99.957 %)
#     infrastructure only 99.999990 % (99.999959 to 99.999996 %)
#   openshift/kubernetes-api: available 99.9541 % (99.9522 to 99.9560 %)
#     infrastructure only 99.99791 % (99.99770 to 99.99808 %)
#   openshift/worker-capacity: available 99.949 % (99.940 to 99.956 %)
#     infrastructure only 99.99494 % (99.99470 to 99.99517 %)
#   openshift/management-plane: available 99.955 % (99.949 to 99.962 %)
#     infrastructure only 99.999991 % (99.999961 to 99.999997 %)
#   bare-metal/kubernetes-api: available 99.9577 % (99.9558 to 99.9598 %)
#     infrastructure only 99.99983 % (99.99964 to 99.99993 %)
#   bare-metal/worker-capacity: available 99.945 % (99.934 to 99.954 %)
#     infrastructure only 99.9930 % (99.9901 to 99.9950 %)
#   bare-metal/management-plane: available 99.954 % (99.945 to 99.963 %)
#     infrastructure only 99.99983 % (99.99964 to 99.99993 %)
#   proxmox/kubernetes-api: available 99.9543 % (99.9531 to 99.9555 %)
#     infrastructure only 99.99884 % (99.99879 to 99.99889 %)
#   proxmox/worker-capacity: available 99.954 % (99.949 to 99.959 %)
#     infrastructure only 99.99848 % (99.99843 to 99.99854 %)
#   proxmox/management-plane: available 99.951 % (99.945 to 99.956 %)
#     infrastructure only 99.9999984 % (99.9999953 to 99.9999990 %)
#   nutanix/kubernetes-api: available 99.9458 % (99.9445 to 99.9468 %)
#     infrastructure only 99.99020 % (99.98980 to 99.99053 %)
#   nutanix/worker-capacity: available 99.9427 % (99.9391 to 99.9466 %)
#     infrastructure only 99.98963 % (99.98921 to 99.98999 %)
#   nutanix/management-plane: available 99.9536 % (99.9506 to 99.9564 %)
#     infrastructure only 99.9999982 % (99.9999974 to 99.9999985 %)
#   kind/kubernetes-api: available 99.8844 % (99.8818 to 99.8871 %)
#     infrastructure only 99.9283 % (99.9268 to 99.9299 %)
#   kind/worker-capacity: available 99.884 % (99.877 to 99.890 %)
#     infrastructure only 99.9279 % (99.9264 to 99.9295 %)
#   kind/management-plane: available 99.851 % (99.823 to 99.869 %)
#     infrastructure only 99.897 % (99.866 to 99.913 %)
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
