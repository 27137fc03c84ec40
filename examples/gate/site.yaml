# The example scenario of docs/guides/ci.md. Each rack holds one etcd member, which uses the local disks of
# its server.
title: The Kubernetes API of our site
domains:
  rack: {count: 3, needs: switch}
  switch: {count: 3, in: rack}
clusters:
  prod:
    platform: bare-metal
    management: kubernetes-api
    hosts:
      control: {in: {rack-1: 1, rack-2: 1, rack-3: 1}}
services:
  kubernetes-api:
    quorum: {etcd: control}
    objective: [99.99%, {longest: 1h, years: 99%}]
