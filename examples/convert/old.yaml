# A scenario in the language of version 0.1.0, as input for quorate convert.
name: two-of-three
clusters:
  site:
    platform: plain
    hosts:
      count: 3
      failures:
        failure: {mtbf: 1000h, mttr: 10h}
services:
  two-of-three:
    requires: [{hosts: site, atLeast: 2}]
