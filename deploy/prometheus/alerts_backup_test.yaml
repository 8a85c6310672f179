# promtool test rules alerts_backup_test.yaml
# These tests cover days, so they have their own file with a longer interval.
rule_files: [alerts.yaml]
evaluation_interval: 30m
tests:
  - name: scheduled backups stop
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="a"}', values: "60x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{instance="a"}', values: "3600x620"}
    alert_rule_test:
      - {eval_time: 2h, alertname: ParleyBackupTooOld}
      - eval_time: 4h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: a schedule has never made a backup
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="a"}', values: "0x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{instance="a"}', values: "3600x620"}
    alert_rule_test:
      - {eval_time: 2h, alertname: ParleyBackupTooOld}
      - eval_time: 4h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: backups by hand stop
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="a"}', values: "60x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{instance="a"}', values: "0x620"}
    alert_rule_test:
      - {eval_time: 47h, alertname: ParleyBackupTooOld}
      - eval_time: 50h
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The last good backup is too old, or there is none
              description: A restore would lose everything since then.
              runbook_url: https://chat.example.org/help/operate/alerts#parleybackuptooold
  - name: nobody makes backups with parley
    interval: 5m
    input_series:
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="a"}', values: "0x620"}
      - {series: 'parley_backup_last_success_timestamp_seconds{instance="b"}', values: "0x620"}
      - {series: 'parley_backup_interval_seconds{instance="a"}', values: "0x620"}
    alert_rule_test:
      - {eval_time: 50h, alertname: ParleyBackupTooOld}
