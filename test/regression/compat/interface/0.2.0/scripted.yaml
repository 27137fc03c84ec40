# Nothing is random, so every engine gives the same outages: 1 h and 3 h in the first year, 8 h in the third.
horizon: 3y
script:
  - {at: 10d, fail: site/a-01, for: 1h}
  - {at: 20d, fail: site/a-01, for: 3h}
  - {at: 800d, fail: site/a-01, for: 8h}
clusters:
  site: {platform: plain, hosts: {a: {}, b: {}}}
services:
  first: {needs: 1 of a, objective: 99.97%}
  second: {needs: 1 of b, objective: 99.9%}
variants:
  calm: {script: [{at: 10d, fail: site/a-01, for: 1h}]}
