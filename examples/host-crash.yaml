# The scenario that docs/contributing/host-crash.md follows through the source.
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {esx: {count: 3, failures: {from: none, crash: {mtbf: 1y, repair: 4h}}}}
    instances: {db: {count: 1, failures: none}}
services:
  shop: {needs: db}
