---
argument_specs:
  main:
    short_description: Set up the secrets, packages and settings that the other roles depend on
    options:
      pgbaton_cluster:
        description: The cluster's name. It cannot be changed later.
        type: str
        default: main
      pgbaton_engine:
        description: >-
          The software that performs failovers. With C(streaming), pgbaton does. With C(patroni), Patroni does, and pgbaton only
          manages the connection pools. This setting cannot be changed later.
        type: str
        choices: [streaming, patroni]
        default: streaming
      pgbaton_postgres_version:
        description: PostgreSQL's major version.
        type: str
        default: "17"
      pgbaton_database:
        description: The application's database, which clients reach through the connection pools.
        type: str
        default: app
      pgbaton_databases:
        description: All databases that clients can reach through the connection pools. The default is only C(pgbaton_database).
        type: list
        elements: str
      pgbaton_owner:
        description: The role that owns C(pgbaton_database), and that clients log in as.
        type: str
        default: app
      pgbaton_secrets_file:
        description: >-
          The file on the Ansible control node that stores the passwords. The first run creates it, and encrypts it if
          E(ANSIBLE_VAULT_PASSWORD_FILE) names a vault password file.
        type: path
      pgbaton_apt_sources:
        description: Additional apt source lines, for hosts without internet access. If empty, the hosts' apt sources are not changed.
        type: list
        elements: str
        default: []
      pgbaton_packages:
        description: >-
          The directory on the Ansible control node that C(./pgbaton packages) created. Its packages are copied to the hosts.
          Leave it empty if the hosts' apt sources already provide pgbaton's packages.
        type: str
        default: ""
      pgbaton_clients:
        description: >-
          The addresses that may connect to PostgreSQL, PgBouncer and HAProxy, in the syntax of pg_hba.conf. By default samenet, but
          after a takeover only those that the cluster's own rules admit.
        type: list
        elements: str
      pgbaton_restrict_pools:
        description: Confirms once that the pools of an installation before 0.8.0 may restart, apply pg_hba.conf and require TLS.
        type: bool
        default: false
      pgbaton_take_over:
        description: >-
          Whether to adopt a streaming replication cluster that already runs on the hosts. Its databases, roles, passwords and
          settings are kept. The repmgr daemon is stopped and disabled.
        type: bool
        default: false
      pgbaton_tls:
        description: >-
          Whether all components use TLS, with certificates from the cluster's own certificate authority (CA).
        type: bool
        default: true
      pgbaton_require_tls:
        description: Whether clients must use TLS. By default they must, unless pgbaton_tls is false or the cluster was taken over.
        type: bool
      pgbaton_etcd_hosts:
        description: >-
          The hosts that run an etcd member, by default the first three of the site. A lost host can be replaced by a new one with the same
          inventory name.
        type: list
        elements: str
      pgbaton_accept_fragile_etcd:
        type: bool
        description: Allows fewer than three etcd members, although the loss of one host then prevents failovers.
      pgbaton_kafka_hosts:
        description: The hosts that run a Kafka broker, one or three. The list may be empty, because failover works without Kafka.
        type: list
        elements: str
      pgbaton_shared_address:
        description: >-
          A virtual IP address, such as 10.0.0.10/24, that is kept on a host whose PgBouncer responds. All hosts must be in its subnet.
        type: str
        default: ""
      pgbaton_pgpool:
        description: >-
          Whether each PgBouncer routes to a pgpool-II on the same host, which load-balances reads across the standbys. Only
          C(pgbaton_owner) can log in through pgpool-II.
        type: bool
        default: false
      pgbaton_pgpool_watchdog:
        description: >-
          Whether to enable pgpool-II's watchdog, whose leader then holds C(pgbaton_shared_address) instead of keepalived.
          Requires that address, C(pgbaton_pgpool), and three or more hosts.
        type: bool
        default: false
      pgbaton_haproxy:
        description: >-
          Whether to run HAProxy on each host. Port 5000 routes to the PgBouncers that respond, and port 5001 to the standbys
          that are within the replication lag limit.
        type: bool
        default: false
      pgbaton_reads:
        description: >-
          Which nodes serve reads on HAProxy's port 5001, in the format of C(spec.reads) in the cluster file, for example
          C({maxLag: 5s, whenNone: primary}).
        type: dict
        default: {}
      pgbaton_backups:
        description: >-
          The pgBackRest options that define the backup repository, for example C({repo1-path: /mnt/backups}). All hosts must
          be able to reach the repository. If empty, no backups are taken.
        type: dict
        default: {}
      pgbaton_backups_schedule:
        description: The backup schedule, as a cron expression.
        type: str
        default: 0 2 * * *
      pgbaton_restore:
        description: Whether a new cluster is restored from the repository in C(pgbaton_backups). This has no effect if a host has data.
        type: bool
        default: false
      pgbaton_restore_target:
        description: The recovery target of C(pgbaton_restore). The default is the end of the WAL archive.
        type: dict
        default: {}
        options:
          time:
            description: Recover to this time, for example C("2026-11-22T02:57:00+01:00").
            type: raw
          lsn:
            description: Recover the WAL before this position.
            type: str
          before_xid:
            description: Stop just before this transaction commits.
            type: int
          restore_point:
            description: Recover to the restore point of this name.
            type: str
          timeline:
            description: Recover along this timeline.
            type: int
      pgbaton_site:
        description: >-
          The data center of the host, in a cluster with two sites. The site of the inventory's first host is the first site, and has the
          initial primary. Neither the names nor their order can be changed later.
        type: str
        default: ""
      region:
        description: The region in which the host is located.
        type: str
        default: default
      pgbaton_address:
        description: The address at which the other hosts reach this one, if it differs from C(ansible_host).
        type: str
