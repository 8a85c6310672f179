# promtool test rules alerts_objectives_test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 15s
group_eval_order: [parley-objectives, parley]
tests:
  - name: a tenth of the commands fails for 20 minutes, after an hour without failures
    interval: 1m
    input_series:
      - {series: 'parley_session_commands_total{job="parley", command="send", result="ok"}', values: "0+1000x120"}
      - {series: 'parley_rest_answers_total{job="parley", operation="send", result="unknown"}', values: "0x60 110+110x19 2200x39"}
    alert_rule_test:
      - {eval_time: 62m, alertname: ParleyErrorBudgetBurn}
      - eval_time: 72m
        alertname: ParleyErrorBudgetBurn
        exp_alerts:
          - exp_labels: {severity: critical, job: parley}
            exp_annotations:
              summary: The centre is less available than its objective of 99.9 %
              description: At this rate, the error budget of 30 days lasts five days or less.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyerrorbudgetburn
      - {eval_time: 115m, alertname: ParleyErrorBudgetBurn}
  - name: one command of 100 keeps failing, which is too slow for the window of an hour
    interval: 1m
    input_series:
      - {series: 'parley_session_commands_total{job="parley", command="send", result="ok"}', values: "0+990x60"}
      - {series: 'parley_session_commands_total{job="parley", command="send", result="busy"}', values: "0x20 10+10x39"}
    alert_rule_test:
      - {eval_time: 40m, alertname: ParleyErrorBudgetBurn}
      - eval_time: 60m
        alertname: ParleyErrorBudgetBurn
        exp_alerts:
          - exp_labels: {severity: critical, job: parley}
            exp_annotations:
              summary: The centre is less available than its objective of 99.9 %
              description: At this rate, the error budget of 30 days lasts five days or less.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyerrorbudgetburn
  - name: mistakes of clients, and a few failures in a quiet centre
    interval: 1m
    input_series:
      - {series: 'parley_session_commands_total{job="parley", command="send", result="ok"}', values: "0+1x20"}
      - {series: 'parley_rest_answers_total{job="parley", operation="send", result="forbidden"}', values: "0+50x20"}
      - {series: 'parley_session_commands_total{job="parley", command="send", result="internal"}', values: "0+1x15 15x4"}
    alert_rule_test:
      - {eval_time: 15m, alertname: ParleyErrorBudgetBurn}
      - {eval_time: 20m, alertname: ParleyErrorBudgetBurn}
  - name: half of the acknowledgements are late, after an hour in which one of 100 was
    interval: 1m
    input_series:
      - {series: 'parley_session_ack_seconds_count{job="parley"}', values: "0+1000x90"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", le="0.25"}', values: "0+990x60 59900+500x29"}
      - {series: 'parley_rest_write_seconds_count{job="parley"}', values: "0+10x90"}
      - {series: 'parley_rest_write_seconds_bucket{job="parley", le="0.25"}', values: "0+10x90"}
    alert_rule_test:
      - {eval_time: 63m, alertname: ParleyLatencyBudgetBurn}
      - eval_time: 75m
        alertname: ParleyLatencyBudgetBurn
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: Too many acknowledgements are late for the objective of 99 % in 0.25 s
              description: At this rate, the latency budget of 30 days lasts five days or less.
              runbook_url: https://chat.example.org/help/operate/alerts#parleylatencybudgetburn
      - {eval_time: 75m, alertname: ParleyErrorBudgetBurn}
