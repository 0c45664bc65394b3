# Alerting rules for Prometheus; see docs/operate/monitoring.md for how to load them. The first rule forwards pgbaton's own alerts. The others cover
# conditions that pgbaton cannot report itself. The rules aggregate with max, because several gateways export the same metrics. Runbook
# links point to the gateway's web page if its setting pgbaton.page is set.
groups:
  - name: pgbaton
    rules:
      - alert: PgbatonAlert
        expr: max by (cluster, alert, subject, severity) (pgbaton_alert) > 0
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.alert }} ({{ $labels.subject }})"
          description: pgbaton has raised this alert. Run "pgbaton status" to see the cause and the recommended action.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md#{{ $labels.alert }}'

      - alert: PgbatonNotWritable
        expr: max by (cluster) (pgbaton_cluster_writable) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: Clients of {{ $labels.cluster }} have not been able to write for 30 s
          description: Run "pgbaton status". Its output begins with the reason why the cluster does not accept writes.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md'

      - alert: PgbatonFailedOver
        expr: max by (cluster) (changes(pgbaton_cluster_epoch[15m])) > 0
        labels: { severity: info }
        annotations:
          summary: Cluster {{ $labels.cluster }} had a failover or switchover, or its primary was re-adopted in a new epoch
          description: The cluster's epoch changed in the last 15 minutes. Run "pgbaton history" to see when and why.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/design/failover.md'

      - alert: PgbatonFailoverNotPossible
        expr: max by (cluster) (pgbaton_cluster_failover_possible) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Automatic failover would not work if the primary of {{ $labels.cluster }} failed now
          description: No standby can be promoted, or a standby that might be promoted is not ready or would have no standby of its own. Run "pgbaton status" to see why.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md#no-successor'

      - alert: PgbatonNobodyDecides
        expr: max by (cluster) (pgbaton_cluster_decided) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No failover-coordinator is managing cluster {{ $labels.cluster }}
          description: pgbaton cannot fail over or switch over this cluster. Start a failover-coordinator.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md#no-decider'

      - alert: PgbatonStandbyBehind
        expr: max by (cluster, node) (pgbaton_standby_lag_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Replication lag of standby {{ $labels.node }} in {{ $labels.cluster }} is {{ $value | humanizeDuration }}"
          description: Queries on this standby return stale data. Check its CPU, its disk and the network.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md#standby-behind'

      - alert: PgbatonBackupOld
        expr: time() - max by (cluster) (pgbaton_backup_ended_timestamp_seconds{kind="backup", done="true"}) > 8 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The newest backup of {{ $labels.cluster }} is {{ $value | humanizeDuration }} old"
          description: No backup has succeeded for more than 8 days. Run "pgbaton backup list" to see the existing backups.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/operate/backups.md#alerts'

      - alert: PgbatonStoreAway
        expr: max(pgbaton_store_answers) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: etcd is unreachable, so there is no failover if a primary fails
          description: No pgbaton gateway gets a response from etcd. Start the etcd members that are down.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/reference/alerts.md#etcd-away'

      - alert: PgbatonUnseen
        expr: absent(pgbaton_store_answers)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Prometheus cannot scrape any pgbaton gateway, so the state of the clusters is unknown
          description: Start a gateway, or correct the Prometheus scrape configuration.
          runbook_url: '{{ with query "pgbaton_page" }}{{ . | first | label "address" }}/{{ end }}docs/operate/monitoring.md'
