rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - series: 'node_filesystem_avail_bytes{device="/dev/sda1", fstype="ext4", mountpoint="/"}'
        values: 50x9 10x9
      - series: 'node_filesystem_size_bytes{device="/dev/sda1", fstype="ext4", mountpoint="/"}'
        values: 100x19
      - series: 'node_filesystem_avail_bytes{device="/dev/loop0", fstype="squashfs", mountpoint="/snap/core"}'
        values: 0x19
      - series: 'node_filesystem_size_bytes{device="/dev/loop0", fstype="squashfs", mountpoint="/snap/core"}'
        values: 100x19
      - series: 'up{job="server"}'
        values: 1x9 0x9
    alert_rule_test:
      - { eval_time: 9m, alertname: WarrenDiskFull, exp_alerts: [] }
      - eval_time: 12m
        alertname: WarrenDiskFull
        exp_alerts:
          - exp_labels: { severity: critical, device: /dev/sda1 }
            exp_annotations:
              summary: Only 10% of the disk /dev/sda1 is free
              description: >-
                The database and the broker stop accepting orders when the disk is full. Free some space, or enlarge the disk.
              runbook: docs/operations/runbooks.md#a-disk-is-full
      - { eval_time: 12m, alertname: WarrenServerUnmonitored, exp_alerts: [] }
      - eval_time: 16m
        alertname: WarrenServerUnmonitored
        exp_alerts:
          - exp_labels: { severity: warning, job: server }
            exp_annotations:
              summary: Prometheus cannot scrape node-exporter
              description: A full disk or an old backup would not be reported. Run deploy/production/shop up.
              runbook: docs/operations/runbooks.md#a-disk-is-full
      - { eval_time: 2m, alertname: WarrenBackupMissing, exp_alerts: [] }
      - eval_time: 4m
        alertname: WarrenBackupMissing
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No backup of this shop is known
              description: The container backup or node-exporter is down. Run deploy/production/shop up.
              runbook: docs/operations/runbooks.md#the-backup-is-old

  # The destination fails after ten minutes.
  - interval: 1m
    input_series:
      - series: warren_backup_timestamp_seconds
        values: 0x1700
      - series: warren_backup_log_timestamp_seconds
        values: 0+60x10 600x1700
    alert_rule_test:
      - { eval_time: 12m, alertname: WarrenBackupBehind, exp_alerts: [] }
      - eval_time: 14m
        alertname: WarrenBackupBehind
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: New orders do not reach the backups
              description: >-
                Losing this server now would lose them. Run deploy/production/shop compose logs backup postgres.
              runbook: docs/operations/runbooks.md#the-backup-is-old
      - { eval_time: 25h, alertname: WarrenBackupOld, exp_alerts: [] }
      - { eval_time: 25h, alertname: WarrenBackupMissing, exp_alerts: [] }
      - eval_time: 28h
        alertname: WarrenBackupOld
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The last full backup is 1d 4h 0m 0s old
              description: >-
                The daily backup or its verification fails. Run deploy/production/shop compose logs backup.
              runbook: docs/operations/runbooks.md#the-backup-is-old

  # A backup finds damaged pages, and a later one finds none.
  - interval: 1m
    input_series:
      - series: warren_backup_damage_timestamp_seconds
        values: 0 0 100 100 0 0
    alert_rule_test:
      - { eval_time: 1m, alertname: WarrenDatabaseDamaged, exp_alerts: [] }
      - eval_time: 3m
        alertname: WarrenDatabaseDamaged
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The last full backup has found damaged pages in the database
              description: The sound backups are kept. Restore the shop on another disk.
              runbook: docs/operations/runbooks.md#the-database-is-damaged
      - { eval_time: 5m, alertname: WarrenDatabaseDamaged, exp_alerts: [] }

  # The shop has no destination by choice.
  - interval: 1m
    input_series:
      - series: warren_backup_log_timestamp_seconds
        values: +Inf +Inf +Inf +Inf +Inf +Inf +Inf +Inf +Inf +Inf +Inf
    alert_rule_test:
      - { eval_time: 10m, alertname: WarrenBackupBehind, exp_alerts: [] }
      - { eval_time: 10m, alertname: WarrenBackupMissing, exp_alerts: [] }
