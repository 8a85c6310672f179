# Alerts for nodes of parley that Prometheus scrapes at their operations port. docs/operate/operations.md has the scrape configuration.
groups:
  - name: parley
    rules:
      - alert: ParleyNodeDown
        expr: up{job="parley"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: With three nodes the others serve all customers. Start it again before another one fails. See "Lose a node" in docs/operate/cluster.md.
      - alert: ParleyShardsWithoutLeader
        expr: sum(parley_replica_leaders) < (max(parley_cluster_shards) or vector(128)) # nodes of the previous release have no such metric
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Only {{ $value }} shards have a leader"
          description: Conversations of the other shards accept no messages. `parley cluster status` names the reason.
      - alert: ParleyDiskFull
        expr: parley_journal_disk_free_bytes < 512 * 1024 * 1024
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses messages: its disk is full"
          description: Below limits.disk_reserve (512 MiB by default) the node only reads. Commands are accepted again as soon as there is room.
      - alert: ParleyDiskAlmostFull
        expr: parley_journal_disk_free_bytes < 5 * 1024 * 1024 * 1024 or predict_linear(parley_journal_disk_free_bytes[6h], 2 * 86400) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is almost full, or will be in two days"
          description: See "When the disk is full" in docs/operate/operations.md.
      - alert: ParleySlowAnswers
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(parley_session_ack_seconds_bucket[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One of 100 commands on {{ $labels.instance }} takes {{ $value | humanizeDuration }}"
          description: See "When answers are slow" in docs/operate/overload.md.
      - alert: ParleySlowRequests
        expr: >-
          label_replace(histogram_quantile(0.99, sum by (instance, le) (rate(parley_session_hello_seconds_bucket[5m]))), "requests", "hellos", "", "") > 1
          or label_replace(histogram_quantile(0.99, sum by (instance, le) (rate(parley_session_frame_wait_seconds_bucket[5m]))), "requests", "frames", "", "") > 1
          or label_replace(histogram_quantile(0.99, sum by (instance, le) (rate(parley_rest_write_seconds_bucket[5m]))), "requests", "REST commands", "", "") > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One of 100 {{ $labels.requests }} on {{ $labels.instance }} waits {{ $value | humanizeDuration }}"
          description: See "When answers are slow" in docs/operate/overload.md.
      - alert: ParleyShedding
        expr: sum by (instance) (rate(parley_admission_refused_total[2m])) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} tells {{ $value | humanize }} new customers a second to wait"
          description: See "When new customers have to wait" in docs/operate/overload.md.
      - alert: ParleySlowDisk
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(parley_journal_fsync_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync"
          description: Every message waits for one sync. `parley doctor` measures the disk without load.
      - alert: ParleyReplicaBehind
        expr: parley_replica_lag_entries > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} log entries behind"
          description: Until it has caught up, losing another node stops a part of the shards.
      - alert: ParleyReplicasDiffer
        expr: parley_replica_unlike_shards > 0
        labels: {severity: critical}
        annotations:
          summary: "Replicas of {{ $value }} shards led by {{ $labels.instance }} differ"
          description: See docs/operate/repair.md before you restart or remove a node.
      - alert: ParleyQuarantine
        expr: parley_quarantined > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} conversations, agents or queues on {{ $labels.instance }} are in quarantine"
          description: They accept no commands. `parley entity quarantined` lists them; see docs/operate/repair.md.
      - alert: ParleyEffectsParked
        expr: parley_effects_parked > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} effects on {{ $labels.instance }} were given up"
          description: For example an agent's slot that was not released. `parley entity retry` sends them again; see docs/operate/repair.md.
      - alert: ParleyWebhooksBehind
        expr: parley_webhook_deliveries_waiting > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} deliveries on {{ $labels.instance }} wait for their receiver"
          description: At 500,000 a webhook is disabled. Its settings page shows the latest answers; see docs/integrate/webhooks.md.
      - alert: ParleyChannelRepliesFail
        expr: sum by (kind) (increase(parley_channel_replies_total{result!="sent"}[15m])) > 2 + sum by (kind) (increase(parley_channel_replies_total{result="sent"}[15m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Most attempts to send a reply in channels of the kind {{ $labels.kind }} fail"
          description: For example, a connector is down or an access token has expired. The reason is shown below each reply; see docs/integrate/channels.md.
      - alert: ParleyListsBehind
        expr: max by (instance, consumer) (parley_feed_lag_entries) > 100000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} on {{ $labels.instance }} is {{ $value }} log entries behind"
          description: Lists, search and reports are incomplete until it has caught up.
      - alert: ParleyBackupTooOld
        # Two intervals of the schedule. Without one, two days, if a backup was ever made.
        expr: >-
          time() - max(parley_backup_last_success_timestamp_seconds)
          > 2 * (max(parley_backup_interval_seconds > 0) or 86400 * sgn(max(parley_backup_last_success_timestamp_seconds > 0)))
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The last good backup is too old, or there is none
          description: The log of the node that leads shard 0 says why scheduled backups fail. See "On a schedule" in docs/operate/backup.md.
      - alert: ParleyAttachmentStoreFails
        # A node checks its store once a minute, so a lasting failure shows without uploads too.
        expr: sum by (instance) (increase(parley_attachment_store_failures_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests of {{ $labels.instance }} to the store of attachments fail"
          description: Uploads are refused, and e-mails and erasures wait. See "When the store fails" in docs/operate/attachments.md.
      - alert: ParleyCertificateEnds
        expr: parley_link_certificate_ends_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          description: Without it the node leaves the cluster. docs/operate/cluster.md says how to renew it.
