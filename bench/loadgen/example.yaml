# A scenario for parley bench run. docs/operate/load-testing.md describes each key.
name: First test

agents: 40        # each has a console
supervisors: 1    # each watches the live dashboard
queues: 2

# With --url, these lines can replace agents and queues. They copy the centre's
# queues, agents and skills. A stage can then have "rate: peak".
# copy:
#   day: busiest  # or a date
#   factor: 3

dialogues:
  pace: 2s        # between two messages; real people take about 20s
  patience: 30s   # a customer who has waited so long leaves

# New conversations, as 5/s, 300/m or 18000/h.
stages:
  - ramp: 10s     # rises to the rate
    rate: 4/s
  - hold: 10s     # keeps it
  - spike: 3s     # jumps to the rate, and back
    rate: 12/s
  - hold: 10s

thresholds:
  acknowledgement: p99 < 250ms  # until a message is on disk
  delivery: p99 < 250ms         # until the other side has it
  routing: p99 < 500ms          # until an agent with room has the offer
  wait: p95 < 10s               # until an agent has accepted
  refusals: < 1%
  availability: 99.9%           # at least: connections and messages that succeed within 1s
  abandoned: < 1%               # customers who got no agent
