# Nothing is random, so every engine gives the same outages: 1 h and 3 h in the first year, 8 h in the third.
name: scripted
horizon: 3y
replications: 4
clusters:
  site:
    platform: plain
    hosts:
      groups:
        a: {count: 1}
        b: {count: 1}
services:
  first:
    objective: 99.97%
    requires: [{hosts: site/a, atLeast: 1}]
  second:
    objective: 99.9%
    requires: [{hosts: site/b, atLeast: 1}]
script:
  - {at: 10d, fail: site/a-01, for: 1h}
  - {at: 20d, fail: site/a-01, for: 3h}
  - {at: 800d, fail: site/a-01, for: 8h}
variants:
  calm:
    script: [{at: 10d, fail: site/a-01, for: 1h}]
