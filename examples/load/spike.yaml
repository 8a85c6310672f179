# A newsletter goes out: ten times the usual arrivals for a minute. Customers have to wait, but none may be refused.
name: Spike

agents: 500
supervisors: 3
queues: 10

stages:
  - ramp: 2m
    rate: 5/s
  - hold: 2m
  - spike: 1m
    rate: 50/s
  - hold: 5m

thresholds:
  acknowledgement: p99 < 100ms
  routing: p99 < 250ms
  wait: p95 < 3m
  abandoned: < 1%
  refusals: < 0.1%
