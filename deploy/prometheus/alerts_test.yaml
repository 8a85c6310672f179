# promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
group_eval_order: [parley-objectives, parley]
tests:
  - name: a node is down, and another one leads only a part of the shards
    interval: 1m
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1 1 0x9"}
      - {series: 'up{job="parley", instance="b"}', values: "1x11"}
      - {series: 'parley_replica_leaders{job="parley", instance="a"}', values: "5 5 _x9"}
      - {series: 'parley_replica_leaders{job="parley", instance="b"}', values: "5x11"}
      - {series: 'parley_cluster_shards{job="parley", instance="b"}', values: "10x11"}
    alert_rule_test:
      - {eval_time: 1m, alertname: ParleyNodeDown}
      - {eval_time: 1m, alertname: ParleyShardsWithoutLeader}
      - eval_time: 10m
        alertname: ParleyNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: parley, instance: a}
            exp_annotations:
              summary: a does not answer
              description: With three nodes the others serve all customers. Start it again before another one fails.
              runbook_url: https://chat.example.org/help/operate/alerts#parleynodedown
      - eval_time: 10m
        alertname: ParleyShardsWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: parley}
            exp_annotations:
              summary: Only 5 shards have a leader
              description: Conversations of the other shards accept no messages.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyshardswithoutleader
  - name: a disk that fills up is told before it is full
    interval: 10m
    input_series:
      - {series: 'parley_journal_disk_free_bytes{job="parley", instance="a"}', values: "20000000000-400000000x60"}
      - {series: 'parley_journal_disk_free_bytes{job="parley", instance="b"}', values: "20000000000x60"}
    alert_rule_test:
      - {eval_time: 1m, alertname: ParleyDiskAlmostFull}
      - eval_time: 6h
        alertname: ParleyDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a}
            exp_annotations:
              summary: The disk of a is almost full, or will be in two days
              description: Uploads are refused first, and then messages.
              runbook_url: https://chat.example.org/help/operate/alerts#parleydiskalmostfull
  - name: one command of 100 takes long
    interval: 1m
    input_series:
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="0.5"}', values: "0+90x30"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="2"}', values: "0+100x30"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="+Inf"}', values: "0+100x30"}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleySlowAnswers
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a}
            exp_annotations:
              summary: One of 100 commands on a takes 1.85s
              description: Customers and agents wait for the acknowledgement of their messages.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyslowanswers
  - name: a rush of visitors, in which hellos are slow
    interval: 1m
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x30"}
      - {series: 'parley_admission_refused_total{job="parley", instance="a", class="visit"}', values: "0+6000x20 120000x10"}
      - {series: 'parley_session_hello_seconds_bucket{job="parley", instance="a", le="0.5"}', values: "0+90x30"}
      - {series: 'parley_session_hello_seconds_bucket{job="parley", instance="a", le="2"}', values: "0+100x30"}
      - {series: 'parley_session_hello_seconds_bucket{job="parley", instance="a", le="+Inf"}', values: "0+100x30"}
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyShedding
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a}
            exp_annotations:
              summary: a tells 100 new customers a second to wait
              description: Agents and running conversations come first.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyshedding
      - {eval_time: 25m, alertname: ParleyShedding}
      - eval_time: 20m
        alertname: ParleySlowRequests
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a, requests: hellos}
            exp_annotations:
              summary: One of 100 hellos on a waits 1.85s
              description: Clients wait to connect, or for their commands.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyslowrequests
  - name: a leader refuses starts because of its backlog, while its gateway admits all
    interval: 1m
    input_series:
      - {series: 'parley_admission_refused_total{job="parley", instance="a", class="start"}', values: "0x10"}
      - {series: 'parley_backlog_refused_total{job="parley", instance="a"}', values: "0+300x10"}
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyShedding
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a}
            exp_annotations:
              summary: a tells 5 new customers a second to wait
              description: Agents and running conversations come first.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyshedding
  - name: replies fail in one kind of channel, and only now and then in the other
    interval: 1m
    input_series:
      - {series: 'parley_channel_replies_total{job="parley", kind="whatsapp", result="sent"}', values: "7x30"}
      - {series: 'parley_channel_replies_total{job="parley", kind="whatsapp", result="failed"}', values: "0+1x30"}
      - {series: 'parley_channel_replies_total{job="parley", kind="api", result="sent"}', values: "0+20x30"}
      - {series: 'parley_channel_replies_total{job="parley", kind="api", result="failed"}', values: "0+1x30"}
    alert_rule_test:
      - {eval_time: 2m, alertname: ParleyChannelRepliesFail}
      - eval_time: 20m
        alertname: ParleyChannelRepliesFail
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, kind: whatsapp}
            exp_annotations:
              summary: Most attempts to send a reply in channels of the kind whatsapp fail
              description: Customers do not get these replies.
              runbook_url: https://chat.example.org/help/operate/alerts#parleychannelrepliesfail
  - name: slow syncs are blamed on the disk only if the node has enough CPU time
    interval: 1m
    input_series:
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="disk", le="0.5"}', values: "0x20"}
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="disk", le="+Inf"}', values: "0+100x20"}
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="busy", le="0.5"}', values: "0x20"}
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="busy", le="+Inf"}', values: "0+100x20"}
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="starved", le="0.5"}', values: "0x20"}
      - {series: 'parley_journal_fsync_seconds_bucket{job="parley", instance="starved", le="+Inf"}', values: "0+100x20"}
      - {series: 'parley_node_cpu_wait_seconds{job="parley", instance="disk"}', values: "0.001x20"}
      - {series: 'parley_node_cpu_wait_seconds{job="parley", instance="starved"}', values: "0.2x20"}
      - {series: 'process_cpu_seconds_total{job="parley", instance="busy"}', values: "0+115x20"}
      - {series: 'go_sched_gomaxprocs_threads{job="parley", instance="busy"}', values: "2x20"}
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleySlowDisk
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: disk}
            exp_annotations:
              summary: The disk of disk takes 500ms to sync
              description: Every message waits for one sync.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyslowdisk
      - eval_time: 15m
        alertname: ParleyCPUSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: starved}
            exp_annotations:
              summary: starved lacks CPU time
              description: Everything on this node is slower, also the syncs that it measures.
              runbook_url: https://chat.example.org/help/operate/alerts#parleycpusaturated
          - exp_labels: {severity: warning, job: parley, instance: busy}
            exp_annotations:
              summary: busy lacks CPU time
              description: Everything on this node is slower, also the syncs that it measures.
              runbook_url: https://chat.example.org/help/operate/alerts#parleycpusaturated
  - name: a rolling restart, and later elections that go on
    interval: 1m
    input_series:
      - {series: 'parley_cluster_shards{job="parley", instance="a"}', values: "10x60"}
      - {series: 'parley_replica_term_changes_total{job="parley", instance="a"}', values: "0+10x3 30x20 30+10x30"}
      - {series: 'parley_replica_term_changes_total{job="parley", instance="b"}', values: "0+10x3 30x20 30+10x30"}
      - {series: 'parley_replica_term_changes_total{job="parley", instance="c"}', values: "0+10x3 30x20 30+10x30"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ParleyLeaderChurn}
      - eval_time: 50m
        alertname: ParleyLeaderChurn
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The shards have changed their leaders 15 times each in 15 minutes
              description: Commands wait during each election.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyleaderchurn
  - name: memory that was released does not count
    interval: 1m
    input_series:
      - {series: 'go_gc_gomemlimit_bytes{job="parley", instance="a"}', values: "1000x30"}
      - {series: 'go_memstats_sys_bytes{job="parley", instance="a"}', values: "1000x30"}
      - {series: 'go_memstats_heap_released_bytes{job="parley", instance="a"}', values: "500x10 50x19"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ParleyMemoryHigh}
      - eval_time: 20m
        alertname: ParleyMemoryHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a}
            exp_annotations:
              summary: a uses 95% of its memory limit
              description: It collects garbage more often, and the system may kill it.
              runbook_url: https://chat.example.org/help/operate/alerts#parleymemoryhigh
  - name: a node is degraded every other minute
    interval: 1m
    input_series:
      - {series: 'parley_node_degraded{job="parley", instance="a", reason="disk_slow"}', values: "1 0 1 0 1 0 1"}
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyNodeDegraded
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, instance: a, reason: disk_slow}
            exp_annotations:
              summary: "a is degraded: disk_slow"
              description: Its disk is full, or it is much slower than the other nodes. Do not stop another node.
              runbook_url: https://chat.example.org/help/operate/alerts#parleynodedegraded
  - name: the continuous backup stops after ten minutes, and is repaired after twenty more
    interval: 1m
    input_series:
      - {series: 'parley_backup_restorable_age_seconds{job="parley", instance="a"}', values: "2x9 60+60x19 2x10"}
      - {series: 'parley_backup_restorable_age_seconds{job="parley", instance="cut-off"}', values: "600+60x40"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ParleyContinuousBackupBehind}
      - eval_time: 19m
        alertname: ParleyContinuousBackupBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The newest moment that can be restored is 10m 0s old
              description: The continuous backup is not written, or waits for a full backup.
              runbook_url: https://chat.example.org/help/operate/alerts#parleycontinuousbackupbehind
      - {eval_time: 32m, alertname: ParleyContinuousBackupBehind}
  - name: a node is restarted while the continuous backup is behind
    interval: 1m
    input_series:
      - {series: 'parley_backup_restorable_age_seconds{job="parley", instance="a"}', values: "0+60x10"}
      - {series: 'parley_backup_restorable_age_seconds{job="parley", instance="b"}', values: "0+60x4 0+60x5"}
      - {series: 'parley_problems{job="parley", instance="a", kind="backup"}', values: "0 0 1x8"}
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyContinuousBackupBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The newest moment that can be restored is 5m 0s old
              description: The continuous backup is not written, or waits for a full backup.
              runbook_url: https://chat.example.org/help/operate/alerts#parleycontinuousbackupbehind
  - name: e-mail waits across a change of the leader, and webhooks are only busy
    interval: 1m
    input_series:
      - {series: 'parley_outgoing_oldest_seconds{job="parley", instance="a", kind="mail"}', values: "0+60x7 0x12"}
      - {series: 'parley_outgoing_oldest_seconds{job="parley", instance="b", kind="mail"}', values: "0x7 480+60x4 0x7"}
      - {series: 'parley_outgoing_oldest_seconds{job="parley", instance="a", kind="webhook"}', values: "200x20"}
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleyOutgoingLate}
      - eval_time: 9m
        alertname: ParleyOutgoingLate
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, kind: mail}
            exp_annotations:
              summary: The oldest outgoing item of the kind mail has waited for 9m 0s
              description: A mail server, channel or webhook fails or is too slow. Customers may be waiting for replies.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyoutgoinglate
      - {eval_time: 15m, alertname: ParleyOutgoingLate}
  - name: the nodes find the backups of an earlier centre, which are then moved away
    interval: 1m
    input_series:
      - {series: 'parley_backup_foreign{job="parley", instance="a"}', values: "0 1x4 0x4"}
      - {series: 'parley_backup_foreign{job="parley", instance="b"}', values: "0 0 1x3 0x4"}
    alert_rule_test:
      - {eval_time: 1m, alertname: ParleyForeignBackups}
      - eval_time: 2m
        alertname: ParleyForeignBackups
        exp_alerts:
          - exp_labels: {severity: critical, job: parley}
            exp_annotations:
              summary: This centre may have been created in place of a lost one
              description: backup.to has backups from before its creation, or could not be read yet. What is written now is lost by a restore.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyforeignbackups
      - {eval_time: 7m, alertname: ParleyForeignBackups}
  - name: an election makes the commands of half a minute slow, and another node stops after a slow scrape
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: "1x36"}
      - {series: 'up{job="parley", instance="b"}', values: "1x5 0x30"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="b", le="1"}', values: "0+100x4 400 stale"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="b", le="5"}', values: "0+100x5 stale"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="b", le="+Inf"}', values: "0+100x5 stale"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="1"}', values: "0+100x4 400 400+100x30"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="5"}', values: "0+100x36"}
      - {series: 'parley_session_ack_seconds_bucket{job="parley", instance="a", le="+Inf"}', values: "0+100x36"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ParleySlowAnswers}
      - {eval_time: 5m, alertname: ParleySlowAnswers}
      - {eval_time: 9m, alertname: ParleySlowAnswers}
  - name: one request to the store of attachments fails on a new node
    interval: 1m
    input_series:
      - {series: 'parley_attachment_store_failures_total{job="parley", instance="a", op="check"}', values: "0 1x15"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ParleyAttachmentStoreFails}
      - {eval_time: 12m, alertname: ParleyAttachmentStoreFails}
  - name: a node is cut off from the others, later it is down, and an upgrade is under way
    interval: 1m
    input_series:
      - {series: 'parley_problems{job="parley", instance="a", kind="node"}', values: "1x10"}
      - {series: 'parley_problems{job="parley", instance="a", kind="upgrade"}', values: "1x10"}
      - {series: 'up{job="parley", instance="c"}', values: "1x4 0x5"}
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyNeedsAttention
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, kind: node}
            exp_annotations:
              summary: The status has a problem of the kind node
              description: The last line of parley cluster status names it.
              runbook_url: https://chat.example.org/help/operate/alerts#parleyneedsattention
      - {eval_time: 7m, alertname: ParleyNeedsAttention}
