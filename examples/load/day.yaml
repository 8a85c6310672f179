# The busiest day of your own centre, three times over. It needs --url.
name: An ordinary day, times three

copy:
  day: busiest
  factor: 3       # your agents need room for that; otherwise add "agents: N"
supervisors: 3

stages:
  - replay: 30m   # the day's rates of arrivals, played in this time; that is too fast for chats to pile up
  - hold: 30m     # its busiest half hour, which reaches the day's number of open chats
    rate: peak

thresholds:
  acknowledgement: p99 < 100ms
  delivery: p99 < 100ms
  routing: p99 < 250ms
  refusals: < 0.1%
