# yaml-language-server: $schema=schema.json
#
# Two of three machines are needed; each fails and is repaired on its own. With u = MTTR / (MTBF + MTTR) the service is
# unavailable for the share 3 u^2 - 2 u^3 of the time: here u = 10 / 1010, so 2.922e-4 in the long run. Warm-up is far
# longer than the repair time, so that what is measured is the steady state.
#
# Answer (95 % intervals of quorate run):
#   two-of-three: available 99.97073 % (99.97032 to 99.97101 %)
title: Two of three, independent repair
horizon: 10y
warmUp: 1000h
clusters:
  site: {platform: plain, hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h}}}}}
services:
  two-of-three: {needs: 2 of site}
