# By platform its files, each of which is written as JSON.
openstack:
  - [{Hypervisor Hostname: c1, State: up, vCPUs: 32, Memory MB: 131072}, {Hypervisor Hostname: c2, State: up, vCPUs: 32, Memory MB: 131072}]
  - - {ID: s1, Name: web-1, Status: ACTIVE, Networks: {}, Flavor Name: large, Flavor ID: f1, Availability Zone: az1, Host: c1}
    - {ID: s2, Name: web-2, Status: ACTIVE, Networks: {}, Flavor Name: large, Flavor ID: f1, Availability Zone: az2, Host: c2}
  - [{ID: f1, Name: large, RAM: 8192, VCPUs: 4}]
  - [{ID: g1, Name: web, Policy: anti-affinity, Members: [s1, s2]}]
proxmox:
  - - {id: node/p1, type: node, node: p1, status: online, maxcpu: 32, maxmem: 137438953472, cpu: 0.1}
    - {id: node/p2, type: node, node: p2, status: online, maxcpu: 32, maxmem: 137438953472, cpu: 0.2}
    - {id: qemu/100, type: qemu, vmid: 100, name: web, node: p1, status: running, maxcpu: 2, maxmem: 2147483648, hastate: started}
    - {id: storage/p1/ceph, type: storage, node: p1, plugintype: rbd, content: images, shared: 1}
ceph:
  - - {id: node/p1, type: node, node: p1, status: online, maxcpu: 32, maxmem: 137438953472}
    - {id: node/p2, type: node, node: p2, status: online, maxcpu: 32, maxmem: 137438953472}
    - {id: node/p3, type: node, node: p3, status: online, maxcpu: 32, maxmem: 137438953472}
    - {id: node/p4, type: node, node: p4, status: online, maxcpu: 32, maxmem: 137438953472}
    - {id: qemu/100, type: qemu, vmid: 100, name: web, node: p1, status: running, maxcpu: 2, maxmem: 2147483648, hastate: started}
  - fsid: f
    stretch_mode: true
    tiebreaker_mon: p5
    mons: [{name: p1, crush_location: "{datacenter=a}"}, {name: p3, crush_location: "{datacenter=b}"}, {name: p5}]
  - stray: []
    nodes:
      - {id: -2, name: a, type: datacenter, children: [-4]}
      - {id: -3, name: b, type: datacenter, children: [-5]}
      - {id: -4, name: p2, type: host}
      - {id: -5, name: p4, type: host}
nutanix:
  - data: [{extId: h1, hostName: n1, cluster: {uuid: c, name: one}, numberOfCpuCores: 32, memorySizeBytes: 137438953472}]
  - data: [{extId: v1, name: web, cluster: {extId: c}, host: {extId: h1}, memorySizeBytes: 4294967296, numSockets: 2, numCoresPerSocket: 1, powerState: "ON"}]
kubevirt:
  - kind: List
    items:
      - {kind: Node, metadata: {name: n1, labels: {node-role.kubernetes.io/control-plane: ""}}, status: {capacity: {cpu: "32", memory: 128Gi}}}
      - {kind: Node, metadata: {name: n2, labels: {topology.kubernetes.io/zone: b}}, status: {capacity: {cpu: "32", memory: 128Gi}}}
  - kind: List
    items:
      - kind: VirtualMachineInstance
        metadata: {name: web, namespace: shop, labels: {app: web}}
        spec: {evictionStrategy: LiveMigrate, domain: {cpu: {cores: 2}, memory: {guest: 4Gi}}}
        status: {phase: Running, nodeName: n2}
workloads:
  - kind: List
    items:
      - {kind: Node, metadata: {name: n1, labels: {topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: "8", memory: 32Gi, pods: "60"}}}
      - {kind: Node, metadata: {name: n2, labels: {topology.kubernetes.io/zone: b, pool: db}}, spec: {taints: [{key: db, effect: NoSchedule}]}, status: {capacity: {cpu: "8", memory: 32Gi}}}
  - kind: List
    items:
      - kind: Deployment
        metadata: {name: web, namespace: shop}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          strategy: {rollingUpdate: {maxSurge: 50%, maxUnavailable: 0}}
          template:
            metadata: {labels: {app: web}}
            spec:
              priorityClassName: high
              containers: [{resources: {requests: {cpu: 500m, memory: 1Gi}}, readinessProbe: {initialDelaySeconds: 45}}]
              topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, labelSelector: {matchLabels: {app: web}}}]
      - kind: StatefulSet
        metadata: {name: db, namespace: shop}
        spec:
          selector: {matchLabels: {app: db}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}]
          template:
            metadata: {labels: {app: db}}
            spec:
              nodeSelector: {pool: db}
              tolerations: [{key: db, operator: Exists}, {key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 30}]
              containers: [{resources: {limits: {cpu: 2, memory: 4G}}}]
  - kind: List
    items:
      - {kind: PriorityClass, metadata: {name: high}, value: 1000}
      - {kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
      - {kind: Pod, metadata: {name: db-0, namespace: shop, labels: {app: db}}, spec: {nodeName: n2}}
      - {kind: PersistentVolume, metadata: {name: v1, labels: {topology.kubernetes.io/zone: b}}, spec: {claimRef: {name: data-db-0}}}
