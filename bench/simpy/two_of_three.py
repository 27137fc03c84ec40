"""Simulates the rare outages of bench/rare-outages.ts: two of three hosts must be up. Times are in hours.

Usage: python two_of_three.py REPLICATIONS SEED
"""
import sys
from random import Random

from simpy import Environment

from report import mean_and_margin, report

FAILURE_RATE = 1 / (5 * 8760)
REPAIR_RATE = 1 / 8
# Long replications spare SimPy the setup of each year.
HORIZON = 1000 * 8760


def replication(draw):
    """Returns the share of the horizon in which at least two hosts are down."""
    env = Environment()
    wait = env.timeout
    down = 0
    # An outage subtracts its start time and adds its end time.
    downtime = 0.0

    def host():
        nonlocal down, downtime
        while True:
            yield wait(draw(FAILURE_RATE))
            down += 1
            if down == 2:
                downtime -= env.now
            yield wait(draw(REPAIR_RATE))
            if down == 2:
                downtime += env.now
            down -= 1

    for _ in range(3):
        env.process(host())
    env.run(until=HORIZON)
    return (downtime + (HORIZON if down >= 2 else 0)) / HORIZON


generator = Random(sys.argv[2])
report({"pair": mean_and_margin([replication(generator.expovariate) for _ in range(int(sys.argv[1]))])})
