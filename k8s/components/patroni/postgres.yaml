apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
spec:
  template:
    spec:
      containers:
        - name: postgres
          image: pgbaton/patroni:0.8.0
          command:
            - tini
            - --
            - bash
            - -ec
            - |
              # From files: in a variable Kubernetes would leave the end of their line.
              api=$(head -n 1 /run/secrets/pgbaton/pgbaton) replication=$(head -n 1 /run/secrets/pgbaton/pgbaton_repl)
              export PATRONI_RESTAPI_USERNAME=pgbaton PATRONI_RESTAPI_PASSWORD=$api
              export PATRONI_REPLICATION_PASSWORD=$replication PATRONI_REWIND_PASSWORD=$replication
              # For people: kubectl exec postgres-0 -- patronictl list
              quoted=${api//\'/\'\'}
              (umask 077 && cat /etc/patroni/patroni.yaml - >$PATRONICTL_CONFIG_FILE) <<END
              ctl: { cacert: /run/secrets/tls/ca.crt, authentication: { username: pgbaton, password: '$quoted' } }
              END
              exec pgbaton-reload /run/secrets/tls /etc/pgbaton /etc/patroni -- patroni /etc/patroni/patroni.yaml
          env:
            - { name: PGBATON_FIRST_NODE, $patch: delete }
            - { name: PATRONI_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(PATRONI_NAME):5432" }
            - { name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(PATRONI_NAME):8008" }
            - { name: PYTHONPYCACHEPREFIX, value: /var/cache/python }
            - { name: PATRONICTL_CONFIG_FILE, value: /run/pgbaton/patronictl.yaml }
          ports:
            - { name: patroni, containerPort: 8008 }
          readinessProbe:
            $patch: replace
            httpGet: { path: /readiness, port: patroni, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
          # Patroni's REST API responds only after Patroni has connected to etcd.
          startupProbe:
            httpGet: { path: /liveness, port: patroni, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 30
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /liveness, port: patroni, scheme: HTTPS }
            periodSeconds: 30
            timeoutSeconds: 30
            failureThreshold: 10
          volumeMounts:
            - { name: patroni, mountPath: /etc/patroni, readOnly: true }
        - name: pgbackrest
          $patch: delete
      volumes:
        - name: patroni
          configMap: { name: patroni }
