# promtool test rules pgbaton.rules.test.yml
rule_files: [pgbaton.rules.yml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster fires no alert
    interval: 15s
    input_series:
      - { series: 'pgbaton_store_answers{instance="a"}', values: 1x60 }
      - { series: 'pgbaton_cluster_writable{cluster="orders",instance="a"}', values: 1x60 }
      - { series: 'pgbaton_cluster_decided{cluster="orders",instance="a"}', values: 1x60 }
      - { series: 'pgbaton_cluster_epoch{cluster="orders",instance="a"}', values: 7x60 }
      - { series: 'pgbaton_cluster_failover_possible{cluster="orders",instance="a"}', values: 1x60 }
      - { series: 'pgbaton_standby_lag_seconds{cluster="orders",node="pg2",instance="a"}', values: 1x60 }
    promql_expr_test:
      - { expr: 'count(ALERTS) or vector(0)', eval_time: 14m, exp_samples: [{ labels: '{}', value: 0 }] }

  - name: one restarted gateway causes no false alert
    interval: 15s
    input_series:
      - { series: 'pgbaton_store_answers{instance="a"}', values: 1x60 }
      - { series: 'pgbaton_store_answers{instance="b"}', values: 0x60 }
      - { series: 'pgbaton_cluster_writable{cluster="orders",instance="a"}', values: 1x60 }
    alert_rule_test:
      - { alertname: PgbatonStoreAway, eval_time: 10m, exp_alerts: [] }
      - { alertname: PgbatonNotWritable, eval_time: 10m, exp_alerts: [] }

  - name: each problem of a cluster fires its alert
    interval: 15s
    input_series:
      - { series: 'pgbaton_store_answers', values: 1x60 }
      - { series: 'pgbaton_page{address="https://pgbaton.example.org"}', values: 1x60 }
      - { series: 'pgbaton_cluster_writable{cluster="orders"}', values: 0x60 }
      - { series: 'pgbaton_cluster_decided{cluster="orders"}', values: 0x60 }
      - { series: 'pgbaton_cluster_failover_possible{cluster="orders"}', values: 0x60 }
      - { series: 'pgbaton_cluster_epoch{cluster="orders"}', values: 7x40 8x20 }
      - { series: 'pgbaton_standby_lag_seconds{cluster="orders",node="pg2"}', values: 600x60 }
      - { series: 'pgbaton_alert{cluster="orders",alert="disk-full",subject="pg1",severity="critical"}', values: 1x60 }
    alert_rule_test:
      - alertname: PgbatonAlert
        eval_time: 1m
        exp_alerts:
          - exp_labels: { cluster: orders, alert: disk-full, subject: pg1, severity: critical }
            exp_annotations:
              summary: "orders: disk-full (pg1)"
              description: pgbaton has raised this alert. Run "pgbaton status" to see the cause and the recommended action.
              runbook_url: https://pgbaton.example.org/docs/reference/alerts.md#disk-full
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - { labels: '{alertname="PgbatonAlert"}', value: 1 }
          - { labels: '{alertname="PgbatonNotWritable"}', value: 1 }
          - { labels: '{alertname="PgbatonFailedOver"}', value: 1 }
          - { labels: '{alertname="PgbatonFailoverNotPossible"}', value: 1 }
          - { labels: '{alertname="PgbatonNobodyDecides"}', value: 1 }
          - { labels: '{alertname="PgbatonStandbyBehind"}', value: 1 }

  - name: an etcd outage and a missing gateway fire their alerts
    interval: 15s
    input_series:
      - { series: 'pgbaton_store_answers', values: 0x20 _x40 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{ labels: '{alertname="PgbatonStoreAway"}', value: 1 }]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: [{ labels: '{alertname="PgbatonUnseen"}', value: 1 }]

  - name: the backup alert fires once the newest backup is eight days old
    interval: 15s
    input_series:
      - { series: 'pgbaton_backup_ended_timestamp_seconds{cluster="orders",kind="backup",done="true"}', values: -690900x60 }
      - { series: 'pgbaton_backup_ended_timestamp_seconds{cluster="orders",kind="drill",done="true"}', values: -2690900x60 }
      - { series: 'pgbaton_store_answers', values: 1x60 }
    alert_rule_test:
      - { alertname: PgbatonBackupOld, eval_time: 4m, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="PgbatonBackupOld"})
        eval_time: 6m
        exp_samples: [{ labels: '{}', value: 1 }]
