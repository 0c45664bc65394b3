# A server of PostgreSQL 15 to import from. Its role reader is no superuser, and owns nothing.
apiVersion: v1
kind: Secret
metadata: { name: source }
stringData: { host: source, dbname: shop, username: reader, password: "it's a \\ secret", sslmode: disable }
---
apiVersion: v1
kind: Service
metadata: { name: source }
spec:
  selector: { app.kubernetes.io/name: source }
  ports: [{ port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: source }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: source }
  template:
    metadata:
      labels: { app.kubernetes.io/name: source }
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: postgres
          image: pgbaton/postgres:versions
          command:
            - bash
            - -ec
            - |
              export PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/tmp/data
              initdb --no-sync --auth-local=peer
              echo 'host all reader all scram-sha-256' >>$PGDATA/pg_hba.conf
              printf '%s\n' "unix_socket_directories = '/run/postgresql'" 'wal_level = logical' >>$PGDATA/postgresql.conf
              pg_ctl --options='-c listen_addresses=' start
              createdb --template=template0 --locale=en_US.UTF-8 shop
              psql --set=ON_ERROR_STOP=1 shop <<'SQL'
              create role reader login replication password 'it''s a \ secret' in role pg_read_all_data;
              alter role reader set statement_timeout = '1ms';
              create schema extensions;
              create extension pg_buffercache schema extensions;
              create extension citext;
              create table items (id int generated always as identity primary key, name citext);
              insert into items select from generate_series(1, 1000);
              create materialized view totals as select count(*) from items;
              create materialized view restored as select session_user::text as who;
              create publication everything for all tables;
              SQL
              pg_ctl stop
              exec postgres -c listen_addresses='*'
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 5 }
          resources: { requests: { cpu: 100m } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
