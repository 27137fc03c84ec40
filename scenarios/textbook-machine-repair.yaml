# yaml-language-server: $schema=schema.json
#
# The textbook machine-repair problem: a service requires four of six machines, and there are two repairers.
#
# Exact solution: The number of failed machines is a birth-death process, with the failure rate l = 1 / 500 h
# and the repair rate m = 1 / 20 h. The service is down while three or more machines have failed. The
# probability of i failed machines is proportional to the product, over all j < i, of:
#
#     (6 - j) l / (min(j + 1, 2) m)
#
# Answer (95 % intervals of quorate run):
#   four-of-six: available 99.843 % (99.835 to 99.850 %)
title: Four of six machines with two repairers
horizon: 10y
warmUp: 1000h
people:
  repairers: {count: 2}
clusters:
  shop: {platform: plain, hosts: {host: {count: 6, failures: {failure: {mtbf: 500h, mttr: 20h}}}}}
services:
  four-of-six: {needs: 4 of shop}
