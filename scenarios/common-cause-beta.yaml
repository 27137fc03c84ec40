# yaml-language-server: $schema=schema.json
#
# Redundant machines with common-cause failures, in the beta-factor model. Each machine has an MTBF of 1,000 h
# and an MTTR of 10 h. A fraction beta of its failures takes down all three machines at once, so the failure
# rate of each machine is the same for every beta. IEC 61508-6, annex D, gives a beta of 1 to 10 % for
# redundant hardware.
#
# Question: How much of the benefit of redundancy remains when failures have a common cause?
#
# Exact availability, from enumerating the states of the independent failures and of the common-cause failure,
# which has a single repair (one machine has 99.00990 %):
#     beta   2 of 3       1 of 3
#     0 %    99.97079 %   99.99990 %
#     5 %    99.92413 %   99.95041 %
#     10 %   99.87733 %   99.90092 %
#
# Result: With a beta of 5 %, the common cause accounts for more of the 2-of-3 downtime than all coinciding
# independent failures, and the 1-of-3 system drops from six nines to just over three. More identical machines
# do not help: 1 of 8 reaches 99.95050 %. Only a lower beta does.
#
# Answer (95 % intervals of quorate run):
#   single-machine: available 98.973 % (98.938 to 99.010 %)
#   two-of-three-beta-0: available 99.9706 % (99.9691 to 99.9722 %)
#   two-of-three-beta-5: available 99.9253 % (99.9226 to 99.9280 %)
#   two-of-three-beta-10: available 99.8772 % (99.8731 to 99.8813 %)
#   one-of-three-beta-0: available 99.999914 % (99.999897 to 99.999930 %)
#   one-of-three-beta-5: available 99.9508 % (99.9485 to 99.9529 %)
#   one-of-three-beta-10: available 99.9003 % (99.8963 to 99.9042 %)
title: Redundancy with a beta factor of 0, 5 and 10 %
horizon: 10y
warmUp: 1000h
clusters:
  single: {platform: plain, hosts: {host: {failures: {failure: {mtbf: 1000h, mttr: 10h}}}}}
  beta-0:
    platform: plain
    hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h, hits: {beta: 0%}}}}}
  beta-5:
    platform: plain
    hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h, hits: {beta: 5%}}}}}
  beta-10:
    platform: plain
    hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 10h, hits: {beta: 10%}}}}}
services:
  single-machine: {needs: single}
  two-of-three-beta-0: {needs: 2 of beta-0}
  two-of-three-beta-5: {needs: 2 of beta-5}
  two-of-three-beta-10: {needs: 2 of beta-10}
  one-of-three-beta-0: {needs: 1 of beta-0}
  one-of-three-beta-5: {needs: 1 of beta-5}
  one-of-three-beta-10: {needs: 1 of beta-10}
