# yaml-language-server: $schema=schema.json
#
# A textbook 2-of-3 system with a common-cause shock. Each machine fails independently with an MTBF of 1,000 h
# and an MTTR of 10 h. A shock takes down all three machines about once in 20,000 h, which corresponds to a
# beta factor of about 5 %. After a shock, the machines are repaired independently.
#
# Exact solution: The number of failed machines is a Markov chain, in which the shock adds a transition to the
# state with three failed machines.
#
# Answer (95 % intervals of quorate run):
#   two-of-three: available 99.9302 % (99.9283 to 99.9322 %)
title: Two of three machines with a common-cause failure
horizon: 10y
warmUp: 1000h
clusters:
  site:
    platform: plain
    hosts:
      host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h, hits: {shocks: {mtbf: 20000h, chance: 100%}}}}}
services:
  two-of-three: {needs: 2 of site}
