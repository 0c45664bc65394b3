# Each PostgreSQL node has its own Service, so its address stays the same when its pod is replaced. Up to five nodes are supported.
apiVersion: v1
kind: Service
metadata:
  name: postgres-0
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: postgres-0 }
  ports:
    - { name: postgres, port: 5432 }
    - { name: backups, port: 8432 }
---
apiVersion: v1
kind: Service
metadata:
  name: postgres-1
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: postgres-1 }
  ports:
    - { name: postgres, port: 5432 }
    - { name: backups, port: 8432 }
---
apiVersion: v1
kind: Service
metadata:
  name: postgres-2
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: postgres-2 }
  ports:
    - { name: postgres, port: 5432 }
    - { name: backups, port: 8432 }
---
apiVersion: v1
kind: Service
metadata:
  name: postgres-3
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: postgres-3 }
  ports:
    - { name: postgres, port: 5432 }
    - { name: backups, port: 8432 }
---
apiVersion: v1
kind: Service
metadata:
  name: postgres-4
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: postgres-4 }
  ports:
    - { name: postgres, port: 5432 }
    - { name: backups, port: 8432 }
---
apiVersion: v1
kind: Service
metadata:
  name: postgres
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: postgres }
  ports:
    - { name: postgres, port: 5432 }
---
# The read-only endpoint. It routes to the nodes that the coordinator has labeled as serving reads.
apiVersion: v1
kind: Service
metadata:
  name: orders-ro
spec:
  selector: { app.kubernetes.io/name: postgres, pgbaton.io/reads: "yes" }
  ports:
    - { name: postgres, port: 5432 }
---
# Routes directly to the primary, for clients that need features that transaction pooling does not support.
apiVersion: v1
kind: Service
metadata:
  name: orders-primary
spec:
  selector: { app.kubernetes.io/name: postgres, pgbaton.io/role: primary }
  ports:
    - { name: postgres, port: 5432 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
spec:
  serviceName: postgres
  replicas: 3
  # Any pod may be the primary, so no pod waits for another to start.
  podManagementPolicy: Parallel
  # After a standby starts streaming, the coordinator needs a moment before it relies on that standby again.
  minReadySeconds: 5
  selector:
    matchLabels: { app.kubernetes.io/name: postgres }
  template:
    metadata:
      labels: { app.kubernetes.io/name: postgres }
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: postgres }
      # Allow time for PostgreSQL's shutdown checkpoint.
      terminationGracePeriodSeconds: 300
      containers:
        - name: postgres
          image: pgbaton/postgres:0.8.0
          envFrom:
            - configMapRef: { name: services }
          env:
            # This node initializes the database, only when the cluster is first created.
            - { name: PGBATON_FIRST_NODE, value: postgres-0 }
            - { name: PGBATON_CLUSTER, value: orders }
            - { name: PGBATON_DATABASES, value: orders }
          ports:
            - { name: postgres, containerPort: 5432 }
          # There is no liveness probe, because it would repeatedly kill a server during a long recovery.
          readinessProbe:
            exec: { command: [pgbaton-ready] }
            periodSeconds: 5
            timeoutSeconds: 4
          lifecycle:
            # Switch over before the primary's pod is evicted or deleted. Clients wait briefly and see no errors.
            preStop:
              exec: { command: [pgbaton-hand-over] }
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql }
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: private, mountPath: /run/pgbaton }
            - { name: sockets, mountPath: /run/postgresql }
            - { name: memory, mountPath: /dev/shm }
            - { name: configuration, mountPath: /etc/pgbaton, readOnly: true }
            - { name: pgbackrest, mountPath: /etc/pgbackrest, readOnly: true }
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: backups, mountPath: /var/lib/pgbackrest }
            - { name: tmp, mountPath: /tmp }
        # pgBackRest's TLS server, through which the backup-scheduler reads the data directory.
        - name: pgbackrest
          image: pgbaton/postgres:0.8.0
          command: [tini, --, pgbaton-reload, /run/secrets/tls, /etc/pgbackrest, --, pgbackrest, server]
          env:
            # With the address *, pgBackRest listens only on IPv4.
            - { name: PGBACKREST_TLS_SERVER_ADDRESS, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
          ports:
            - { name: backups, containerPort: 8432 }
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 512Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql }
            - { name: sockets, mountPath: /run/postgresql }
            - { name: pgbackrest, mountPath: /etc/pgbackrest, readOnly: true }
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: backups, mountPath: /var/lib/pgbackrest }
            - { name: tmp-of-pgbackrest, mountPath: /tmp }
      volumes:
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items:
              - { key: pgbaton, path: pgbaton }
              - { key: pgbaton_monitor, path: pgbaton_monitor }
              - { key: pgbaton_repl, path: pgbaton_repl }
              - { key: app, path: app }
        - name: pgbackrest
          configMap: { name: postgres, items: [{ key: pgbackrest.conf, path: pgbackrest.conf }] }
        - name: certificate
          secret: { secretName: pgbaton-postgres, defaultMode: 0400 }
        - name: backups
          persistentVolumeClaim: { claimName: backups }
        - name: configuration
          configMap: { name: postgres }
        - name: private
          emptyDir: { medium: Memory }
        - name: sockets
          emptyDir: { medium: Memory }
        - name: memory
          emptyDir: { medium: Memory }
        - name: tmp
          emptyDir: {}
        - name: tmp-of-pgbackrest
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        # Allow space for two copies of the database: a re-clone completes its base backup before it replaces the old data.
        resources: { requests: { storage: 20Gi } }
