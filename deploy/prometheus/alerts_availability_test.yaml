# promtool test rules alerts_availability_test.yaml
# Each test has an outage that no counter of failed commands shows.
rule_files: [alerts.yaml]
evaluation_interval: 15s
group_eval_order: [parley-objectives, parley]
tests:
  - name: the load balancer dies after five minutes and is back after five more, while all nodes are well
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x80"}
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "10x80"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x80"}
      - {series: 'up{job="parley-probe", instance="p"}', values: "1x80"}
      - {series: 'parley_probe_success{job="parley-probe", instance="p"}', values: "1x20 0x19 1x39"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="ok"}', values: "0+1x20 20x19 21+1x39"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="connect"}', values: "0x20 1+1x19 20x39"}
    promql_expr_test:
      - {expr: 'parley:unavailable:ratio + 0', eval_time: 5m, exp_samples: [{labels: '{job="parley"}', value: 0}]}
      - {expr: 'parley:unavailable:ratio + 0', eval_time: 9m, exp_samples: [{labels: '{job="parley"}', value: 1}]}
      - expr: round(15 * sum_over_time(parley:unavailable:ratio[1h]))
        eval_time: 20m
        exp_samples: [{labels: '{job="parley"}', value: 300}]
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleyErrorBudgetBurn}
      - {eval_time: 5m, alertname: ParleyProbeFails}
      - eval_time: 7m
        alertname: ParleyErrorBudgetBurn
        exp_alerts:
          - exp_labels: {severity: critical, job: parley}
            exp_annotations: &burn
              summary: The centre is less available than its objective of 99.9 %
              description: At this rate, the error budget of 30 days lasts five days or less.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyerrorbudgetburn
      - eval_time: 7m
        alertname: ParleyProbeFails
        exp_alerts:
          - exp_labels: {severity: critical, job: parley-probe, instance: p}
            exp_annotations:
              summary: The probe p cannot chat through the public address
              description: Customers cannot connect or send messages either, unless the fault is in the probe's own network.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyprobefails
      - {eval_time: 7m, alertname: ParleyProbeDown}
      - {eval_time: 11m, alertname: ParleyProbeFails}
  - name: without a probe, two of three nodes die in production, beside a healthy staging with a probe
    interval: 15s
    input_series:
      - {series: 'up{job="parley", namespace="production", instance="a"}', values: "1x40"}
      - {series: 'up{job="parley", namespace="production", instance="b"}', values: "1x20 0x19"}
      - {series: 'up{job="parley", namespace="production", instance="c"}', values: "1x20 0x19"}
      - {series: 'parley_replica_leaders{job="parley", namespace="production", instance="a"}', values: "4x20 0x19"}
      - {series: 'parley_replica_leaders{job="parley", namespace="production", instance="b"}', values: "3x20 stale"}
      - {series: 'parley_replica_leaders{job="parley", namespace="production", instance="c"}', values: "3x20 stale"}
      - {series: 'parley_cluster_shards{job="parley", namespace="production", instance="a"}', values: "10x40"}
      - {series: 'up{job="parley", namespace="staging", instance="s"}', values: "1x40"}
      - {series: 'parley_replica_leaders{job="parley", namespace="staging", instance="s"}', values: "10x40"}
      - {series: 'parley_cluster_shards{job="parley", namespace="staging", instance="s"}', values: "10x40"}
      - {series: 'parley_probe_checks_total{job="parley-probe", namespace="staging", result="ok"}', values: "0+1x40"}
      - {series: 'parley_probe_checks_total{job="parley-probe", namespace="staging", result="send"}', values: "0x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleyErrorBudgetBurn}
      - eval_time: 7m
        alertname: ParleyErrorBudgetBurn
        exp_alerts: [{exp_labels: {severity: critical, job: parley, namespace: production}, exp_annotations: *burn}]
      - eval_time: 7m
        alertname: ParleyShardsWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: parley, namespace: production}
            exp_annotations:
              summary: Only 0 shards have a leader
              description: Conversations of the other shards accept no messages.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyshardswithoutleader
  - name: one election, seen by a Prometheus that has just started
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x8"}
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "10 6 10x6"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x8"}
    alert_rule_test:
      - {eval_time: 30s, alertname: ParleyErrorBudgetBurn}
  - name: the probe stops, and then the only node does not answer
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x28 0x12"}
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "10x28 stale"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x28 stale"}
      - {series: 'up{job="parley-probe", instance="p"}', values: "1x12 stale"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="ok"}', values: "0+1x12 stale"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="send"}', values: "0x12 stale"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ParleyProbeDown}
      - eval_time: 5m
        alertname: ParleyProbeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: parley-probe}
            exp_annotations:
              summary: No probe checks the centre
              description: Availability is judged by the leaders of the shards, which misses a fault of the load balancer.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyprobedown
      - {eval_time: 7m, alertname: ParleyErrorBudgetBurn}
      - eval_time: 9m
        alertname: ParleyErrorBudgetBurn
        exp_alerts: [{exp_labels: {severity: critical, job: parley}, exp_annotations: *burn}]
  - name: all pods of production are gone, beside a healthy staging
    interval: 15s
    input_series:
      - {series: 'up{job="parley", namespace="production", instance="a"}', values: "1x8 stale"}
      - {series: 'parley_replica_leaders{job="parley", namespace="production", instance="a"}', values: "128x8 stale"}
      - {series: 'up{job="parley", namespace="staging", instance="s"}', values: "1x60"}
      - {series: 'parley_replica_leaders{job="parley", namespace="staging", instance="s"}', values: "128x60"}
    alert_rule_test:
      - {eval_time: 2m, alertname: ParleyNodeDown}
      - eval_time: 12m
        alertname: ParleyNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: parley, namespace: production}
            exp_annotations: &missing
              summary: A missing node does not answer
              description: With three nodes the others serve all customers. Start it again before another one fails.
              runbook_url: https://chat.example.org/help/operate/alerts#parleynodedown
      - eval_time: 12m
        alertname: ParleyErrorBudgetBurn
        exp_alerts: [{exp_labels: {severity: critical, job: parley, namespace: production}, exp_annotations: *burn}]
  - name: Prometheus has never found a pod
    interval: 15s
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyNodeDown
        exp_alerts: [{exp_labels: {severity: critical, job: parley}, exp_annotations: *missing}]
  - name: one pod of production is pending, and one of staging was decommissioned
    interval: 15s
    input_series:
      - {series: 'up{job="parley", namespace="production", instance="a"}', values: "1x20"}
      - {series: 'up{job="parley", namespace="production", instance="b"}', values: "1x8 stale"}
      - {series: 'parley_problems{job="parley", namespace="production", instance="a", kind="node"}', values: "0x8 1x11"}
      - {series: 'up{job="parley", namespace="staging", instance="s"}', values: "1x20"}
      - {series: 'up{job="parley", namespace="staging", instance="t"}', values: "1x8 stale"}
      - {series: 'parley_problems{job="parley", namespace="staging", instance="s", kind="node"}', values: "0x20"}
    alert_rule_test:
      - eval_time: 4m
        alertname: ParleyNodeDown
        exp_alerts: [{exp_labels: {severity: critical, job: parley, namespace: production}, exp_annotations: *missing}]
      - {eval_time: 4m, alertname: ParleyNeedsAttention}
  - name: the targets get a label
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x8 stale"}
      - {series: 'up{job="parley", namespace="production", instance="a"}', values: "_x9 1x11"}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleyNodeDown}
  - name: 2,000 commands fail between two scrapes, so the counter by command begins at that value
    interval: 15s
    input_series:
      - {series: 'parley_session_commands_total{job="parley", instance="a", command="send", result="ok"}', values: "0+525x40"}
      - {series: 'parley_session_commands_total{job="parley", instance="a", command="send", result="unknown"}', values: "_x30 2000x10"}
      - {series: 'parley_command_failures_total{job="parley", instance="a", transport="websocket", result="unknown"}', values: "0x29 2000x10"}
    alert_rule_test:
      - {eval_time: 7m, alertname: ParleyErrorBudgetBurn}
      - eval_time: 9m
        alertname: ParleyErrorBudgetBurn
        exp_alerts: [{exp_labels: {severity: critical, job: parley}, exp_annotations: *burn}]
  - name: half of the shards have no leader while the probe's shard has one, and then no node is scraped
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x20 0x19"}
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "5x20 stale"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x20 stale"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="ok"}', values: "0+1x40"}
      - {series: 'parley_probe_checks_total{job="parley-probe", instance="p", result="send"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'parley:unavailable:ratio + 0', eval_time: 4m, exp_samples: [{labels: '{job="parley"}', value: 0.5}]}
      - {expr: 'parley:unavailable:ratio + 0', eval_time: 9m, exp_samples: [{labels: '{job="parley"}', value: 0}]}
  - name: only shard 0 has no leader, and first one node refuses callers and then both
    interval: 15s
    input_series:
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "9x8"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x8"}
      - {series: 'parley_node_unconfirmed{job="parley", instance="a"}', values: "1x8"}
      - {series: 'parley_node_unconfirmed{job="parley", instance="b"}', values: "0x4 1x3"}
    promql_expr_test:
      - {expr: 'round(100 * parley:unavailable:ratio)', eval_time: 1m, exp_samples: [{labels: '{job="parley"}', value: 10}]}
      - {expr: 'round(100 * parley:unavailable:ratio)', eval_time: 2m, exp_samples: [{labels: '{job="parley"}', value: 100}]}
  - name: the only upgraded node refuses callers
    interval: 15s
    input_series:
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "0x8"}
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x8"}
      - {series: 'parley_node_unconfirmed{job="parley", instance="a"}', values: "1x8"}
      - {series: 'parley_replica_leaders{job="parley", instance="b"}', values: "10x8"}
    promql_expr_test:
      - {expr: 'parley:unavailable:ratio + 0', eval_time: 1m, exp_samples: [{labels: '{job="parley"}', value: 0}]}
  - name: a node refuses callers while all nodes answer, and then because another one is down
    interval: 15s
    input_series:
      - {series: 'parley_problems{job="parley", instance="a", kind="unconfirmed"}', values: "1x12"}
      - {series: 'up{job="parley", instance="b"}', values: "1x6 0x5"}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ParleyNeedsAttention", alertstate="firing"})
        eval_time: 1m
        exp_samples: [{labels: '{}', value: 1}]
      - {expr: 'ALERTS{alertname="ParleyNeedsAttention"}', eval_time: 3m, exp_samples: []}
  - name: the nodes of production and staging have the same name, and each has its own faults
    interval: 15s
    input_series:
      - series: 'up{job="parley", namespace="production", instance="a"}'
        values: "1x20"
      - series: 'up{job="parley", namespace="staging", instance="a"}'
        values: "1x20"
      - {series: 'parley_replica_leaders{job="parley", namespace="production", instance="a"}', values: "128x20"}
      - {series: 'parley_replica_leaders{job="parley", namespace="staging", instance="a"}', values: "128x20"}
      - series: 'parley_journal_fsync_seconds_bucket{job="parley", namespace="production", instance="a", le="0.5"}'
        values: "0x20"
      - series: 'parley_journal_fsync_seconds_bucket{job="parley", namespace="production", instance="a", le="+Inf"}'
        values: "0+100x20"
      - series: 'parley_node_cpu_wait_seconds{job="parley", namespace="production", instance="a"}'
        values: "0x20"
      - series: 'parley_node_cpu_wait_seconds{job="parley", namespace="staging", instance="a"}'
        values: "0.2x20"
      - series: 'parley_webhook_events_waiting{job="parley", namespace="staging", instance="a"}'
        values: "0x20"
      - series: 'parley_webhook_deliveries_waiting{job="parley", namespace="production", instance="a"}'
        values: "2000x20"
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="ParleySlowDisk", namespace="production"}', value: 1}
          - {labels: '{alertname="ParleyWebhooksBehind", namespace="production"}', value: 1}
          - {labels: '{alertname="ParleyCPUSaturated", namespace="staging"}', value: 1}
  - name: the node and the probe of production are gone, and those of staging have the same names
    interval: 15s
    input_series:
      - series: 'up{job="parley", namespace="production", instance="a"}'
        values: "1x40 stale"
      - series: 'up{job="parley", namespace="staging", instance="a"}'
        values: "1x80"
      - series: 'parley_replica_leaders{job="parley", namespace="production", instance="a"}'
        values: "128x40 stale"
      - series: 'parley_replica_leaders{job="parley", namespace="staging", instance="a"}'
        values: "128x80"
      - series: 'up{job="parley-probe", namespace="production", instance="a"}'
        values: "1x40 stale"
      - series: 'up{job="parley-probe", namespace="staging", instance="a"}'
        values: "1x80"
      - series: 'parley_probe_checks_total{job="parley-probe", namespace="production", instance="a", result="ok"}'
        values: "0+1x40 stale"
      - series: 'parley_probe_checks_total{job="parley-probe", namespace="staging", instance="a", result="ok"}'
        values: "0+1x80"
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="ParleyNodeDown", namespace="production"}', value: 1}
          - {labels: '{alertname="ParleyProbeDown", namespace="production"}', value: 1}
          - {labels: '{alertname="ParleyErrorBudgetBurn", namespace="production"}', value: 1}
