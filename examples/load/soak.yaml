# An hour at an even rate. The report says whether the memory of each node is flat.
name: Soak

agents: 200
supervisors: 2
queues: 10

stages:
  - ramp: 1m
    rate: 5/s
  - hold: 59m

thresholds:
  acknowledgement: p99 < 100ms
  delivery: p99 < 100ms
  routing: p99 < 250ms
  wait: p95 < 30s
  refusals: < 0.1%
