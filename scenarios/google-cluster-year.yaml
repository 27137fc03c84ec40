# yaml-language-server: $schema=schema.json
#
# The first year of a new cluster of about 2,000 machines, as reported for Google by J. Dean (LADIS 2009):
# 1,000 machine failures, 20 rack failures, 5 unstable racks, one power distribution failure, one rack move, 4
# losses of connectivity during network maintenance, 12 router reloads and 3 router failures. The whole
# cluster also overheats every other year. `quorate field-data google-cluster-year` prints all of the rates.
#
# Question: For how long are fewer than 90 %, or fewer than 60 %, of the machines available?
#
# Result: Fewer than 90 % are available for about 35 h per year. Overheating causes half of that time (1.5
# days every other year). A third comes from the two events that each take down a third of the machines for
# 6 h, and the rest comes from the network. A service that requires 60 % survives those two events, and is
# down for about 23 h per year. Failures of racks and of single machines affect neither service.
#
# Answer (95 % intervals of quorate run):
#   nine-in-ten: available 99.5988 % (99.5963 to 99.6013 %)
#   three-in-five: available 99.7337 % (99.7327 to 99.7351 %)
title: The first year of a cluster of 2,000 machines
domains:
  cooling: {failures: google-cluster-year}
  row: {count: 3, in: cooling, failures: google-cluster-year}
  power: {kind: feed, count: 3, failures: google-cluster-year}
  rack: {count: 50, in: [row, power], needs: [network, router], failures: google-cluster-year}
  tor: {kind: switch, count: 50, failures: google-cluster-year}
  network: {kind: network, failures: google-cluster-year}
  router: {failures: google-cluster-year}
clusters:
  cluster: {platform: plain, hosts: {host: {count: 2000, in: [rack, tor], failures: google-cluster-year}}}
services:
  nine-in-ten: {needs: 90% of cluster}
  three-in-five: {needs: 60% of cluster}
