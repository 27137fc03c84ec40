# yaml-language-server: $schema=schema.json
#
# A textbook 2-of-3 system, in which each machine fails and is repaired independently. The warm-up is much
# longer than the repair time, so the simulation measures the steady state.
#
# Exact solution: With u = MTTR / (MTBF + MTTR), the steady-state unavailability is 3 u^2 - 2 u^3. Here
# u = 10 / 1010, which gives 2.922e-4.
#
# Answer (95 % intervals of quorate run):
#   two-of-three: available 99.9715 % (99.9700 to 99.9727 %)
title: Two of three machines with independent repairs
horizon: 10y
warmUp: 1000h
clusters:
  site: {platform: plain, hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h}}}}}
services:
  two-of-three: {needs: 2 of site}
