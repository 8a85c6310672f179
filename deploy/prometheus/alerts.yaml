# Alerts for nodes of parley that Prometheus scrapes at their operations port. docs/operate/operations.md has the scrape configuration.
# The runbooks are in docs/operate/alerts.md, which every node serves: replace https://chat.example.org with your public_url.
# With a scrape and an evaluation every 15 s, a fault fires its alert within two minutes. A rule with irate needs the fault in
# every scrape of a minute, so an election or a restart does not fire it. It checks up, because irate repeats the last samples
# of a node that has stopped. The rules need Prometheus 2.42 or later.
#
# One Prometheus may watch several centres. The labels cluster, namespace and job tell them apart, so every aggregation
# and every match keeps these three. A centre that lacks some of them is no exception.
groups:
  # Two objectives, with alerts on their burn rates: 14.4 times the budget for an hour, or 6 times for six hours.
  # The short windows end an alert soon after its cause. 15 times the sum of a rate, which is recorded every 15 s,
  # is a number of commands: up to 20 bad ones fire no alert, however quiet the centre is.
  - name: parley-objectives
    interval: 15s
    rules:
      # These two rules match across centres, to recognise a target whose labels have changed by its name. A name that
      # two targets have had at once for over six minutes belongs to several centres, and identifies no target.
      - record: parley:targets_of_shared_name:count
        expr: count by (job, instance) (up{job=~"parley|parley-probe"}) > 1
      - record: parley:targets_of_unique_name:up
        expr: >-
          up{job=~"parley|parley-probe"}
          unless on (job, instance) 15 * count_over_time(parley:targets_of_shared_name:count[1d]) > 360
      # The nodes that Prometheus knows. Discovery drops a pod without an address, so a centre is remembered for a day.
      # It is not remembered under earlier labels of nodes that are still scraped.
      - record: parley:targets:count
        expr: >-
          count by (cluster, namespace, job) (up{job="parley"})
          or 0 * count by (cluster, namespace, job) (
            max_over_time(up{job="parley"}[1d]) unless on (job, instance) parley:targets_of_unique_name:up)
      # The share of the probe's checks that fail. The probe of the job NAME has the job NAME-probe.
      - record: parley:probe_failed:ratio2m
        expr: >-
          label_replace(
            sum by (cluster, namespace, job) (rate(parley_probe_checks_total{result!="ok"}[2m]))
            / (sum by (cluster, namespace, job) (rate(parley_probe_checks_total[2m])) > 0),
            "job", "$1", "job", "(.+)-probe")
      # The share of the shards that have no leader.
      - record: parley:leaderless:ratio
        expr: >-
          clamp_min(1 - sum by (cluster, namespace, job) (parley_replica_leaders)
            / (max by (cluster, namespace, job) (parley_cluster_shards)
              or 128 * group by (cluster, namespace, job) (parley_replica_leaders)), 0)
      # The share of the centre that is not available is the worse of the two, because the probe uses only one shard.
      # If no node answers and no probe runs, there is no evidence of any leader. While all nodes refuse callers, as
      # they do without a leader of shard 0, the leaders of the other shards serve nobody.
      - record: parley:unavailable:ratio
        expr: >-
          sum by (cluster, namespace, job) (parley_node_unconfirmed)
            / count by (cluster, namespace, job) (parley_node_unconfirmed or parley_replica_leaders) == 1
          or parley:probe_failed:ratio2m > parley:leaderless:ratio
          or parley:leaderless:ratio
          or parley:probe_failed:ratio2m
          or group by (cluster, namespace, job) (parley:targets:count)
      # Nodes of the previous release have only the counters whose series begin with their first failure.
      - record: parley:commands_failed:rate2m
        expr: >-
          sum by (cluster, namespace, job) (
            sum by (cluster, namespace, job, instance) (rate(parley_command_failures_total[2m]))
            or sum by (cluster, namespace, job, instance) (rate({
              __name__=~"parley_session_commands_total|parley_rest_answers_total",
              result=~"busy|unknown|internal|disk_full|quarantined"
            }[2m]))
            or 0 * group by (cluster, namespace, job, instance) (up{job="parley"}))
      - record: parley:commands_served:rate2m
        expr: >-
          sum by (cluster, namespace, job) (rate({
            __name__=~"parley_session_commands_total|parley_rest_answers_total",
            result!~"busy|unknown|internal|disk_full|quarantined"
          }[2m]))
      - record: parley:commands:rate2m
        expr: >-
          parley:commands_served:rate2m + parley:commands_failed:rate2m
          or parley:commands_served:rate2m
          or parley:commands_failed:rate2m
      - record: parley:acks:rate2m
        expr: >-
          sum by (cluster, namespace, job) (rate(parley_session_ack_seconds_count[2m]))
          + sum by (cluster, namespace, job) (rate(parley_rest_write_seconds_count[2m]))
      - record: parley:acks_late:rate2m
        expr: >-
          parley:acks:rate2m
          - sum by (cluster, namespace, job) (rate(parley_session_ack_seconds_bucket{le="0.25"}[2m]))
          - sum by (cluster, namespace, job) (rate(parley_rest_write_seconds_bucket{le="0.25"}[2m]))
      - alert: ParleyErrorBudgetBurn
        # Both the time in which the centre was not available and the commands that have failed use up the budget.
        # The time is counted in seconds, so that the first minutes of a new Prometheus weigh no more than others.
        expr: >-
          15 * sum_over_time(parley:unavailable:ratio[1h]) > 14.4 * 0.001 * 3600
          and 15 * sum_over_time(parley:unavailable:ratio[5m]) > 14.4 * 0.001 * 300
          or 15 * sum_over_time(parley:unavailable:ratio[6h]) > 6 * 0.001 * 6 * 3600
          and 15 * sum_over_time(parley:unavailable:ratio[30m]) > 6 * 0.001 * 1800
          or sum_over_time(parley:commands_failed:rate2m[1h]) > 14.4 * 0.001 * sum_over_time(parley:commands:rate2m[1h])
          and sum_over_time(parley:commands_failed:rate2m[5m]) > 14.4 * 0.001 * sum_over_time(parley:commands:rate2m[5m])
          and 15 * sum_over_time(parley:commands_failed:rate2m[1h]) > 20
          or sum_over_time(parley:commands_failed:rate2m[6h]) > 6 * 0.001 * sum_over_time(parley:commands:rate2m[6h])
          and sum_over_time(parley:commands_failed:rate2m[30m]) > 6 * 0.001 * sum_over_time(parley:commands:rate2m[30m])
          and 15 * sum_over_time(parley:commands_failed:rate2m[6h]) > 20
        labels: {severity: critical}
        annotations:
          summary: The centre is less available than its objective of 99.9 %
          description: At this rate, the error budget of 30 days lasts five days or less.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyerrorbudgetburn
      - alert: ParleyLatencyBudgetBurn
        expr: >-
          sum_over_time(parley:acks_late:rate2m[1h]) > 14.4 * 0.01 * sum_over_time(parley:acks:rate2m[1h])
          and sum_over_time(parley:acks_late:rate2m[5m]) > 14.4 * 0.01 * sum_over_time(parley:acks:rate2m[5m])
          and 15 * sum_over_time(parley:acks_late:rate2m[1h]) > 20
          or sum_over_time(parley:acks_late:rate2m[6h]) > 6 * 0.01 * sum_over_time(parley:acks:rate2m[6h])
          and sum_over_time(parley:acks_late:rate2m[30m]) > 6 * 0.01 * sum_over_time(parley:acks:rate2m[30m])
          and 15 * sum_over_time(parley:acks_late:rate2m[6h]) > 20
        labels: {severity: warning}
        annotations:
          summary: Too many acknowledgements are late for the objective of 99 % in 0.25 s
          description: At this rate, the latency budget of 30 days lasts five days or less.
          runbook_url: https://chat.example.org/help/operate/alerts#parleylatencybudgetburn
  - name: parley
    interval: 15s
    rules:
      - alert: ParleyNodeDown
        # A node whose pod has no address has no series up. The other nodes miss it, or else all nodes are gone.
        expr: >-
          up{job="parley"} == 0
          or parley:targets:count < max_over_time(parley:targets:count[1d])
          and on (cluster, namespace, job) parley_problems{kind=~"node|redundancy"} > 0
          or parley:targets:count == 0
          or absent(up{job="parley"}) unless on () parley:targets:count
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.instance \"A missing node\" }} does not answer"
          description: With three nodes the others serve all customers. Start it again before another one fails.
          runbook_url: https://chat.example.org/help/operate/alerts#parleynodedown
      - alert: ParleyProbeFails
        expr: parley_probe_success == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The probe {{ $labels.instance }} cannot chat through the public address"
          description: Customers cannot connect or send messages either, unless the fault is in the probe's own network.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyprobefails
      - alert: ParleyProbeDown
        expr: >-
          group by (cluster, namespace, job) (
            max_over_time(up{job="parley-probe"}[1d]) unless on (job, instance) parley:targets_of_unique_name:up
            or up{job="parley-probe"})
          unless sum by (cluster, namespace, job) (
            rate(parley_probe_checks_total[2m]) and on (cluster, namespace, job, instance) up == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: No probe checks the centre
          description: Availability is judged by the leaders of the shards, which misses a fault of the load balancer.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyprobedown
      - alert: ParleyNodeDegraded
        # This is a minute in all, so it includes a fault that comes and goes.
        expr: avg_over_time(parley_node_degraded[3m]) > 0.3
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is degraded: {{ $labels.reason }}"
          description: Its disk is full, or it is much slower than the other nodes. Do not stop another node.
          runbook_url: https://chat.example.org/help/operate/alerts#parleynodedegraded
      - alert: ParleyShardsWithoutLeader
        # Nodes of the previous release do not report the number of shards.
        expr: >-
          sum by (cluster, namespace, job) (parley_replica_leaders)
          < (max by (cluster, namespace, job) (parley_cluster_shards) or 128 * group by (cluster, namespace, job) (parley_replica_leaders))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Only {{ $value }} shards have a leader"
          description: Conversations of the other shards accept no messages.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyshardswithoutleader
      - alert: ParleyLeaderChurn
        # Three replicas count each change. A rolling restart causes two or three for each shard.
        expr: >-
          sum by (cluster, namespace, job) (increase(parley_replica_term_changes_total[15m]))
          / (3 * max by (cluster, namespace, job) (parley_cluster_shards)) > 4
        labels: {severity: warning}
        annotations:
          summary: "The shards have changed their leaders {{ $value | humanize }} times each in 15 minutes"
          description: Commands wait during each election.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyleaderchurn
      - alert: ParleyDiskFull
        # Nodes of the previous release do not report their reserve.
        expr: parley_journal_disk_free_bytes < (parley_journal_disk_reserve_bytes or 0 * parley_journal_disk_free_bytes + 512 * 1024 * 1024)
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full"
          description: The shards that it leads refuse messages until there is room.
          runbook_url: https://chat.example.org/help/operate/alerts#parleydiskfull
      - alert: ParleyDiskAlmostFull
        # Uploads are refused below twice the reserve. A trend counts when it has lasted for 15 minutes.
        expr: >-
          parley_journal_disk_free_bytes < 5 * 1024 * 1024 * 1024
          or parley_journal_disk_free_bytes < 2 * parley_journal_disk_reserve_bytes
          or max_over_time(predict_linear(parley_journal_disk_free_bytes[6h], 2 * 86400)[15m:1m]) < 0
          and parley_journal_disk_free_bytes offset 15m
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is almost full, or will be in two days"
          description: Uploads are refused first, and then messages.
          runbook_url: https://chat.example.org/help/operate/alerts#parleydiskalmostfull
      - alert: ParleySlowAnswers
        # The second condition is for a quiet node, which has no command in some scrapes.
        expr: >-
          histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_session_ack_seconds_bucket[5m]))) > 1
          and on (cluster, namespace, job, instance) up == 1
          or histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (rate(parley_session_ack_seconds_bucket[5m]))) > 1
          and histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (rate(parley_session_ack_seconds_bucket[5m] offset 6m))) > 1
        for: 1m
        keep_firing_for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One of 100 commands on {{ $labels.instance }} takes {{ $value | humanizeDuration }}"
          description: Customers and agents wait for the acknowledgement of their messages.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyslowanswers
      - alert: ParleySlowRequests
        expr: >-
          (label_replace(histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_session_hello_seconds_bucket[5m]))), "requests", "hellos", "", "") > 1
          or label_replace(histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_admission_accept_wait_seconds_bucket[5m]))), "requests", "connections", "", "") > 1
          or label_replace(histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_session_frame_wait_seconds_bucket[5m]))), "requests", "frames", "", "") > 1
          or label_replace(histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_rest_write_seconds_bucket[5m]))), "requests", "REST commands", "", "") > 1)
          and on (cluster, namespace, job, instance) up == 1
        for: 1m
        keep_firing_for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One of 100 {{ $labels.requests }} on {{ $labels.instance }} waits {{ $value | humanizeDuration }}"
          description: Clients wait to connect, or for their commands.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyslowrequests
      - alert: ParleyShedding
        expr: sum by (cluster, namespace, job, instance) (rate(parley_admission_refused_total[2m])) > 1 or sum by (cluster, namespace, job, instance) (rate(parley_backlog_refused_total[2m])) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} tells {{ $value | humanize }} new customers a second to wait"
          description: Agents and running conversations come first.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyshedding
      - alert: ParleyCPUSaturated
        expr: >-
          parley_node_cpu_wait_seconds > 0.02
          or irate(process_cpu_seconds_total{job="parley"}[5m]) / go_sched_gomaxprocs_threads > 0.85
        for: 1m
        keep_firing_for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks CPU time"
          description: Everything on this node is slower, also the syncs that it measures.
          runbook_url: https://chat.example.org/help/operate/alerts#parleycpusaturated
      - alert: ParleySlowDisk
        # The time of a sync includes the wait for a CPU, so this alert waits a little longer than that one.
        expr: >-
          (histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (irate(parley_journal_fsync_seconds_bucket[5m]))) > 0.25
          and on (cluster, namespace, job, instance) up == 1
          or histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (rate(parley_journal_fsync_seconds_bucket[5m]))) > 0.25
          and histogram_quantile(0.99, sum by (cluster, namespace, job, instance, le) (rate(parley_journal_fsync_seconds_bucket[5m] offset 6m))) > 0.25)
          unless on (cluster, namespace, job, instance) ALERTS{alertname="ParleyCPUSaturated", alertstate="firing"}
        for: 75s
        keep_firing_for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync"
          description: Every message waits for one sync.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyslowdisk
      - alert: ParleyMemoryHigh
        # The resident size would include mapped files of the search index, which the system can drop.
        expr: (go_memstats_sys_bytes{job="parley"} - go_memstats_heap_released_bytes) / go_gc_gomemlimit_bytes > 0.9
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit"
          description: It collects garbage more often, and the system may kill it.
          runbook_url: https://chat.example.org/help/operate/alerts#parleymemoryhigh
      - alert: ParleyReplicaBehind
        expr: parley_replica_lag_entries > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} log entries behind"
          description: Until it has caught up, losing another node stops a part of the shards.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyreplicabehind
      - alert: ParleyReplicasDiffer
        expr: parley_replica_unlike_shards > 0
        labels: {severity: critical}
        annotations:
          summary: "Replicas of {{ $value }} shards led by {{ $labels.instance }} differ"
          description: No majority of them agrees. Do not restart or remove a node yet.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyreplicasdiffer
      - alert: ParleyQuarantine
        expr: parley_quarantined > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} conversations, agents or queues on {{ $labels.instance }} are in quarantine"
          description: They accept no commands.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyquarantine
      - alert: ParleyEffectsParked
        expr: parley_effects_parked > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} effects on {{ $labels.instance }} were given up"
          description: For example, an agent's slot was not released.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyeffectsparked
      - alert: ParleyOutgoingLate
        # What waits moves with the leader of its shard, so the alert has no instance, and the range bridges an election.
        # A minute is enough while the status has the warning mail, as when the mail server refuses the account.
        expr: >-
          max by (cluster, namespace, job, kind) (max_over_time(parley_outgoing_oldest_seconds[1m])) > 300
          or max by (cluster, namespace, job, kind) (parley_outgoing_oldest_seconds) > 60 and on (cluster, namespace, job, kind) parley_problems{kind="mail"} > 0
        labels: {severity: warning}
        annotations:
          summary: "The oldest outgoing item of the kind {{ $labels.kind }} has waited for {{ $value | humanizeDuration }}"
          description: A mail server, channel or webhook fails or is too slow. Customers may be waiting for replies.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyoutgoinglate
      - alert: ParleyWebhooksBehind
        # Nodes of the previous release count only deliveries, each of which may have many events.
        expr: >-
          (parley_webhook_events_waiting
          or on (cluster, namespace, job, instance) parley_webhook_deliveries_waiting) > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} events on {{ $labels.instance }} wait for their receiver"
          description: A webhook fails or is too slow. Events are given up after three days.
          runbook_url: https://chat.example.org/help/operate/alerts#parleywebhooksbehind
      - alert: ParleyMailboxesFail
        expr: parley_mailboxes_failing > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read {{ $value }} mailboxes"
          description: E-mails of customers wait on the mail server.
          runbook_url: https://chat.example.org/help/operate/alerts#parleymailboxesfail
      - alert: ParleyChannelRepliesFail
        # The short range is for a busy channel, and the long one for a quiet one.
        expr: >-
          sum by (cluster, namespace, job, kind) (increase(parley_channel_replies_total{result!="sent"}[2m]))
          > 2 + sum by (cluster, namespace, job, kind) (increase(parley_channel_replies_total{result="sent"}[2m]))
          or sum by (cluster, namespace, job, kind) (increase(parley_channel_replies_total{result!="sent"}[15m]))
          > 2 + sum by (cluster, namespace, job, kind) (increase(parley_channel_replies_total{result="sent"}[15m]))
        labels: {severity: warning}
        annotations:
          summary: "Most attempts to send a reply in channels of the kind {{ $labels.kind }} fail"
          description: Customers do not get these replies.
          runbook_url: https://chat.example.org/help/operate/alerts#parleychannelrepliesfail
      - alert: ParleyListsBehind
        expr: max by (cluster, namespace, job, instance, consumer) (parley_feed_lag_entries) > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} on {{ $labels.instance }} is {{ $value }} log entries behind"
          description: Lists, search and reports are incomplete until it has caught up.
          runbook_url: https://chat.example.org/help/operate/alerts#parleylistsbehind
      - alert: ParleyBackupTooOld
        # Two intervals of the schedule. Without one, two days, if a backup was ever made. The first backup may take an hour.
        expr: >-
          time() - max by (cluster, namespace, job) (parley_backup_last_success_timestamp_seconds)
          > 2 * (max by (cluster, namespace, job) (parley_backup_interval_seconds > 0)
            or 86400 * sgn(max by (cluster, namespace, job) (parley_backup_last_success_timestamp_seconds > 0)))
          and (max by (cluster, namespace, job) (parley_backup_last_success_timestamp_seconds) > 0
            or max by (cluster, namespace, job) (parley_backup_interval_seconds offset 1h) > 0)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The last good backup is too old, or there is none
          description: A restore would lose everything since then.
          runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
      - alert: ParleyContinuousBackupBehind
        # Only nodes with backup.continuous have the metric. One that is cut off from the others does not learn what is stored.
        # One that has just started counts from its start, so the status decides if the nodes disagree.
        expr: >-
          min by (cluster, namespace, job) (parley_backup_restorable_age_seconds) > 60
          or max by (cluster, namespace, job) (parley_backup_restorable_age_seconds) > 60 and on (cluster, namespace, job) parley_problems{kind="backup"} > 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "The newest moment that can be restored is {{ $value | humanizeDuration }} old"
          description: The continuous backup is not written, or waits for a full backup.
          runbook_url: https://chat.example.org/help/operate/alerts#parleycontinuousbackupbehind
      - alert: ParleyForeignBackups
        expr: max by (cluster, namespace, job) (parley_backup_foreign) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: This centre may have been created in place of a lost one
          description: backup.to has backups from before its creation, or could not be read yet. What is written now is lost by a restore.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyforeignbackups
      - alert: ParleyAttachmentStoreFails
        # A node checks its store twice a minute, so a failure shows without uploads too. The last line is for occasional failures.
        expr: >-
          sum by (cluster, namespace, job, instance) (increase(parley_attachment_store_failures_total[5m])) > 0 and on (cluster, namespace, job) parley_problems{kind="attachments"} > 0
          or count_over_time((sum by (cluster, namespace, job, instance) (increase(parley_attachment_store_failures_total[5m])) > 0)[10m:1m]) >= 10
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Requests of {{ $labels.instance }} to the store of attachments fail"
          description: Uploads are refused, and e-mails and erasures wait.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyattachmentstorefails
      - alert: ParleyCertificateEnds
        expr: parley_link_certificate_ends_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          description: After that, the other nodes refuse its new connections.
          runbook_url: https://chat.example.org/help/operate/alerts#parleycertificateends
      - alert: ParleyNeedsAttention
        # The problems of parley cluster status, except planned work and the kinds that have an alert above.
        expr: >-
          max by (cluster, namespace, job, kind) (parley_problems{
            kind!~"upgrade|keys|node|redundancy|leaders|elections|space|latency|shedding|cpu|sync|memory|replica-lag|comparison",
            kind!~"quarantine|effects|outgoing|webhooks|mail|channels|index-lag|backup|backups|attachments|certificate",
            kind!~"failures|late-acks|unconfirmed"
          }) > 0
          or max by (cluster, namespace, job, kind) (parley_problems{kind=~"node|redundancy|unconfirmed"}) > 0
          unless on (cluster, namespace, job) (
            up{job="parley"} == 0 or parley_node_degraded == 1 or ALERTS{alertname=~"ParleyNodeDown|ParleyReplicaBehind"})
        for: 45s
        labels: {severity: warning}
        annotations:
          summary: "The status has a problem of the kind {{ $labels.kind }}"
          description: The last line of parley cluster status names it.
          runbook_url: https://chat.example.org/help/operate/alerts#parleyneedsattention
