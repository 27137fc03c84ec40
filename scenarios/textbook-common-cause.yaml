# yaml-language-server: $schema=schema.json
#
# Two of three machines are needed and a shock strikes all three at once: a Markov chain on the number of machines down
# with an extra transition to three. Each machine fails by itself about every 1,000 h and is repaired in 10 h on average;
# the shock comes about once in 20,000 h (a beta factor of about 5 %) and gives the machines independent repairs.
#
# Answer (95 % intervals of quorate run):
#   two-of-three: available 99.9285 % (99.9277 to 99.9293 %)
title: Two of three with a common cause
horizon: 10y
warmUp: 1000h
clusters:
  site:
    platform: plain
    hosts:
      host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h, hits: {shocks: {mtbf: 20000h, chance: 100%}}}}}
services:
  two-of-three: {needs: 2 of site}
