# The busiest day of your own centre, three times over. It needs --url.
name: An ordinary day, times three

copy:
  day: busiest
  factor: 3       # your agents need room for that; otherwise add "agents: N"
supervisors: 3

stages:
  - replay: 1h    # the day's rates of arrivals, played in this time

thresholds:
  acknowledgement: p99 < 100ms
  delivery: p99 < 100ms
  routing: p99 < 250ms
  refusals: < 0.1%
