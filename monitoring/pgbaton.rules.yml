# Alerting rules for Prometheus; see docs/monitoring.md for how to load them. The first rule forwards pgbaton's own alerts. The others cover
# conditions that pgbaton cannot report itself. The rules aggregate with max, because several gateways export the same metrics. Runbook
# links point to the gateway's web page if its setting pgbaton.page is set.
groups:
  - name: pgbaton
    rules:
      - alert: PgbatonAlert
        expr: max by (cluster, alert, subject, severity) (pgbaton_alert) > 0
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.alert }} ({{ $labels.subject }})"
          description: pgbaton status names the cause and what to do.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md#{{ $labels.alert }}'

      - alert: PgbatonNotWritable
        expr: max by (cluster) (pgbaton_cluster_writable) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: Clients of {{ $labels.cluster }} have not been able to write for 30 s
          description: pgbaton status begins with the reason.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md'

      - alert: PgbatonFailedOver
        expr: max by (cluster) (changes(pgbaton_cluster_epoch[15m])) > 0
        labels: { severity: info }
        annotations:
          summary: The write role of {{ $labels.cluster }} has moved, or was renewed
          description: pgbaton history tells when and why.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/failover.md'

      - alert: PgbatonFailoverNotPossible
        expr: max by (cluster) (pgbaton_cluster_failover_possible) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: If the primary of {{ $labels.cluster }} is lost now, nobody takes over by itself
          description: pgbaton status says why.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md#no-successor'

      - alert: PgbatonNobodyDecides
        expr: max by (cluster) (pgbaton_cluster_decided) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No failover-coordinator looks after {{ $labels.cluster }}
          description: Start one.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md#no-decider'

      - alert: PgbatonStandbyBehind
        expr: max by (cluster, node) (pgbaton_standby_lag_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} is {{ $value | humanizeDuration }} behind"
          description: Reads there are old. See its processor, its disk and the network.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md#standby-behind'

      - alert: PgbatonBackupOld
        expr: time() - max by (cluster) (pgbaton_backup_ended_timestamp_seconds{kind="backup", done="true"}) > 8 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The newest backup of {{ $labels.cluster }} is {{ $value | humanizeDuration }} old"
          description: See pgbaton backup list.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/backups.md#alerts'

      - alert: PgbatonStoreAway
        expr: max(pgbaton_store_answers) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: etcd does not answer, so a primary that dies is not replaced
          description: Start etcd's members.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/refusals.md#etcd-away'

      - alert: PgbatonUnseen
        expr: absent(pgbaton_store_answers)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Prometheus reaches no gateway of pgbaton, so nothing of this is known
          description: Start one, or correct the scrape configuration.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/monitoring.md'
