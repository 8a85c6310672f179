# promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a node is down, and another one leads only a part of the shards
    interval: 1m
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1 1 0x9"}
      - {series: 'up{job="parley", instance="b"}', values: "1x11"}
      - {series: 'parley_replica_leaders{instance="a"}', values: "5 5 _x9"}
      - {series: 'parley_replica_leaders{instance="b"}', values: "5x11"}
      - {series: 'parley_cluster_shards{instance="b"}', values: "10x11"}
    alert_rule_test:
      - {eval_time: 1m, alertname: ParleyNodeDown}
      - {eval_time: 1m, alertname: ParleyShardsWithoutLeader}
      - eval_time: 10m
        alertname: ParleyNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: parley, instance: a}
            exp_annotations:
              summary: a does not answer
              description: With three nodes the others serve all customers. Start it again before another one fails. See "Lose a node" in docs/operate/cluster.md.
      - eval_time: 10m
        alertname: ParleyShardsWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Only 5 shards have a leader
              description: Conversations of the other shards accept no messages. `parley cluster status` names the reason.
  - name: a disk that fills up is told before it is full
    interval: 10m
    input_series:
      - {series: 'parley_journal_disk_free_bytes{instance="a"}', values: "20000000000-400000000x60"}
      - {series: 'parley_journal_disk_free_bytes{instance="b"}', values: "20000000000x60"}
    alert_rule_test:
      - {eval_time: 1m, alertname: ParleyDiskAlmostFull}
      - eval_time: 6h
        alertname: ParleyDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The disk of a is almost full, or will be in two days
              description: See "When the disk is full" in docs/operate/operations.md.
  - name: one command of 100 takes long
    interval: 1m
    input_series:
      - {series: 'parley_session_ack_seconds_bucket{instance="a", le="0.5"}', values: "0+90x30"}
      - {series: 'parley_session_ack_seconds_bucket{instance="a", le="2"}', values: "0+100x30"}
      - {series: 'parley_session_ack_seconds_bucket{instance="a", le="+Inf"}', values: "0+100x30"}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleySlowAnswers
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: One of 100 commands on a takes 1.85s
              description: See "When answers are slow" in docs/operate/overload.md.
  - name: a rush of visitors, in which hellos are slow
    interval: 1m
    input_series:
      - {series: 'parley_admission_refused_total{instance="a", class="visit"}', values: "0+6000x20 120000x10"}
      - {series: 'parley_session_hello_seconds_bucket{instance="a", le="0.5"}', values: "0+90x30"}
      - {series: 'parley_session_hello_seconds_bucket{instance="a", le="2"}', values: "0+100x30"}
      - {series: 'parley_session_hello_seconds_bucket{instance="a", le="+Inf"}', values: "0+100x30"}
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyShedding
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a tells 100 new customers a second to wait
              description: See "When new customers have to wait" in docs/operate/overload.md.
      - {eval_time: 25m, alertname: ParleyShedding}
      - eval_time: 20m
        alertname: ParleySlowRequests
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, requests: hellos}
            exp_annotations:
              summary: One of 100 hellos on a waits 1.85s
              description: See "When answers are slow" in docs/operate/overload.md.
  - name: replies fail in one kind of channel, and only now and then in the other
    interval: 1m
    input_series:
      - {series: 'parley_channel_replies_total{kind="whatsapp", result="sent"}', values: "7x30"}
      - {series: 'parley_channel_replies_total{kind="whatsapp", result="failed"}', values: "0+1x30"}
      - {series: 'parley_channel_replies_total{kind="api", result="sent"}', values: "0+20x30"}
      - {series: 'parley_channel_replies_total{kind="api", result="failed"}', values: "0+1x30"}
    alert_rule_test:
      - {eval_time: 2m, alertname: ParleyChannelRepliesFail}
      - eval_time: 20m
        alertname: ParleyChannelRepliesFail
        exp_alerts:
          - exp_labels: {severity: warning, kind: whatsapp}
            exp_annotations:
              summary: Most attempts to send a reply in channels of the kind whatsapp fail
              description: For example, a connector is down or an access token has expired. The reason is shown below each reply; see docs/integrate/channels.md.
