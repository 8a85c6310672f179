# promtool test rules alerts_backup_test.yaml
# These tests cover days, so they have their own file with a longer interval.
rule_files: [alerts.yaml]
evaluation_interval: 30m
group_eval_order: [parley-objectives, parley]
tests:
  - name: scheduled backups stop
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="a"}', values: "60x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{job="parley", instance="a"}', values: "3600x620"}
    alert_rule_test:
      - {eval_time: 2h, alertname: ParleyBackupTooOld}
      - eval_time: 4h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: a schedule has never made a backup
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="a"}', values: "0x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{job="parley", instance="a"}', values: "3600x620"}
    alert_rule_test:
      - {eval_time: 2h, alertname: ParleyBackupTooOld}
      - eval_time: 4h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: backups by hand stop
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="a"}', values: "60x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{job="parley", instance="a"}', values: "0x620"}
    alert_rule_test:
      - {eval_time: 47h, alertname: ParleyBackupTooOld}
      - eval_time: 50h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: parley}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: nobody makes backups with parley
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="a"}', values: "0x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{job="parley", instance="a"}', values: "0x620"}
    alert_rule_test:
      - {eval_time: 50h, alertname: ParleyBackupTooOld}
  - name: the backups of production stop, while those of staging go on
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", namespace="production"}', values: "60x60"}
      - {series: 'parley_backup_interval_seconds{job="parley", namespace="production"}', values: "3600x60"}
      - {series: 'parley_backup_restorable_age_seconds{job="parley", namespace="production"}', values: "0+300x60"}
      - {series: 'parley_backup_last_success_timestamp_seconds{job="parley", namespace="staging"}', values: "0+300x60"}
      - {series: 'parley_backup_interval_seconds{job="parley", namespace="staging"}', values: "3600x60"}
      - {series: 'parley_backup_restorable_age_seconds{job="parley", namespace="staging"}', values: "2x60"}
    alert_rule_test:
      - eval_time: 4h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, namespace: production}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
      - eval_time: 4h
        alertname: ParleyContinuousBackupBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: parley, namespace: production}
            exp_annotations:
              summary: The newest moment that can be restored is 4h 0m 0s old
              description: The continuous backup is not written, or waits for a full backup.
              runbook_url: https://chat.example.org/help/operate/alerts#parleycontinuousbackupbehind
