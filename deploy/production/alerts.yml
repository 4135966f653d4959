# Alerting rules for the server itself. Those for the shop are in deploy/prometheus.
groups:
  - name: server
    rules:
      - alert: WarrenDiskFull
        expr: >-
          min by (device) (
            node_filesystem_avail_bytes{fstype=~"ext[34]|xfs|btrfs|zfs", mountpoint!~"/boot.*"}
            / node_filesystem_size_bytes
          ) < 0.15
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of the disk {{ $labels.device }} is free"
          description: >-
            The database and the broker stop accepting orders when the disk is full. Free some space, or enlarge the disk.
          runbook: docs/operations/runbooks.md#a-disk-is-full

      - alert: WarrenBackupBehind
        expr: time() - warren_backup_log_timestamp_seconds > 120
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "New orders do not reach the backups"
          description: >-
            Losing this server now would lose them. Run deploy/production/shop compose logs backup postgres.
          runbook: docs/operations/runbooks.md#the-backup-is-old

      - alert: WarrenBackupOld
        expr: time() - warren_backup_timestamp_seconds > 26 * 3600
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: "The last full backup is {{ $value | humanizeDuration }} old"
          description: >-
            The daily backup or its verification fails. Run deploy/production/shop compose logs backup.
          runbook: docs/operations/runbooks.md#the-backup-is-old

      - alert: WarrenBackupMissing
        expr: absent(warren_backup_log_timestamp_seconds)
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "No backup of this shop is known"
          description: >-
            The container backup or node-exporter is down. Run deploy/production/shop up.
          runbook: docs/operations/runbooks.md#the-backup-is-old

      - alert: WarrenDatabaseDamaged
        expr: warren_backup_damage_timestamp_seconds > 0
        labels: { severity: critical }
        annotations:
          summary: "The last full backup has found damaged pages in the database"
          description: >-
            The sound backups are kept. Restore the shop on another disk.
          runbook: docs/operations/runbooks.md#the-database-is-damaged

      - alert: WarrenServerUnmonitored
        expr: up{job="server"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot scrape node-exporter"
          description: >-
            A full disk or an old backup would not be reported. Run deploy/production/shop up.
          runbook: docs/operations/runbooks.md#a-disk-is-full
