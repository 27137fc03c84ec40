clusters:
  prod:
    platform: vsphere
    hosts: {esx: 3}
    instances:
      control-plane: {count: 3, apart: host}
      worker: 3
services:
  kubernetes-api: {quorum: {etcd: control-plane}}
  capacity: {needs: 2 of worker}
