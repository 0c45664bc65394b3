# Written by OperatorApiIT with -Dregenerate=true.
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
      pgbaton.io/cluster: shop-orders-644f7b8c
  serviceName: orders-nodes
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: postgres
        pgbaton.io/spec-hash: 699aea52dc5d3ad8
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: pgbaton
        app.kubernetes.io/name: postgres
        pgbaton.io/cluster: shop-orders-644f7b8c
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: pgbaton.io/side
                  operator: DoesNotExist
                matchLabels:
                  app.kubernetes.io/name: postgres
                  pgbaton.io/cluster: shop-orders-644f7b8c
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: PGBATON_ETCD_ENDPOINTS
          value: "https://localhost:2379,https://localhost:2379,https://localhost:2379"
        - name: PGBATON_ETCD_TLS_AUTHORITY
          value: /run/secrets/tls/ca.crt
        - name: PGBATON_ETCD_TLS_CERTIFICATE
          value: /run/secrets/tls/tls.crt
        - name: PGBATON_ETCD_TLS_KEY
          value: /run/secrets/tls/tls.key
        - name: XDG_CACHE_HOME
          value: /tmp/cache
        - name: PGBATON_CLUSTER
          value: shop-orders-644f7b8c
        - name: PGBATON_FIRST_NODE
          value: orders-0
        - name: PGBATON_FIRST_HOST
          value: orders-0.shop.svc
        - name: PGBATON_DATABASES
          value: orders
        - name: PGBATON_ARCHIVE_COMMAND
          value: pgbaton-archive "%p" pgbackrest --config=/run/secrets/repository/pgbackrest.conf --stanza=db archive-push
        - name: PGBATON_EXTENSION_SETTINGS
        - name: PGBATON_MEMORY_SETTINGS
          value: |
            shared_buffers = 256MB
            effective_cache_size = 768MB
            maintenance_work_mem = 64MB
        - name: PGBATON_POD_UID
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.uid
        - name: PGBATON_MONITORS
        - name: PGBATON_POSTGRES
          value: "17"
        image: pgbaton/postgres:test
        imagePullPolicy: Never
        lifecycle:
          preStop:
            exec:
              command:
              - pgbaton-hand-over
        name: postgres
        ports:
        - containerPort: 5432
          name: postgres
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - pgbaton-ready
          failureThreshold: 2
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /var/lib/postgresql
          name: data
        - mountPath: /run/secrets/pgbaton
          name: passwords
        - mountPath: /run/secrets/tls
          name: tls
        - mountPath: /etc/pgbaton
          name: configuration
        - mountPath: /run/secrets/setup
          name: setup
        - mountPath: /run/secrets/repository
          name: repository
        - mountPath: /run/pgbaton
          name: private
        - mountPath: /run/postgresql
          name: sockets
        - mountPath: /dev/shm
          name: memory
        - mountPath: /tmp
          name: tmp
      - args:
        - --config=/run/secrets/repository/pgbackrest.conf
        - server
        command:
        - tini
        - --
        - pgbaton-reload
        - /run/secrets/tls
        - --
        - pgbackrest
        env:
        - name: PGBACKREST_TLS_SERVER_ADDRESS
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: pgbaton/postgres:test
        imagePullPolicy: Never
        name: pgbackrest
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 10m
            memory: 32Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /var/lib/postgresql
          name: data
        - mountPath: /run/postgresql
          name: sockets
        - mountPath: /run/secrets/tls
          name: tls
        - mountPath: /run/secrets/repository
          name: repository
        - mountPath: /tmp
          name: pgbackrest
      dnsConfig:
        options:
        - name: timeout
          value: "1"
        - name: attempts
          value: "2"
        - name: no-tld-query
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/arch: amd64
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:
      - labelSelector:
          matchExpressions:
          - key: pgbaton.io/side
            operator: DoesNotExist
          matchLabels:
            app.kubernetes.io/name: postgres
            pgbaton.io/cluster: shop-orders-644f7b8c
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: passwords
        secret:
          defaultMode: 256
          items:
          - key: pgbaton
            path: pgbaton
          - key: pgbaton_monitor
            path: pgbaton_monitor
          - key: pgbaton_repl
            path: pgbaton_repl
          - key: app
            path: app
          - key: pgbaton
            path: shop-orders-644f7b8c.pgbaton
          secretName: orders-mounted-passwords
      - name: tls
        secret:
          defaultMode: 256
          secretName: orders-postgres-tls
      - configMap:
          defaultMode: 420
          name: orders-postgres
        name: configuration
      - name: setup
        secret:
          defaultMode: 256
          secretName: orders-postgres-setup
      - name: repository
        secret:
          defaultMode: 256
          optional: false
          secretName: orders-repository
      - emptyDir:
          medium: Memory
        name: private
      - emptyDir:
          medium: Memory
        name: sockets
      - emptyDir:
          medium: Memory
        name: memory
      - emptyDir: {}
        name: tmp
      - emptyDir: {}
        name: pgbackrest
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: pgbaton
        pgbaton.io/cluster: shop-orders-644f7b8c
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
      volumeMode: Filesystem
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-backup-scheduler
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: backup-scheduler
      pgbaton.io/cluster: shop-orders-644f7b8c
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        pgbaton.io/repository: 2640c3354ba309a2
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: pgbaton
        app.kubernetes.io/name: backup-scheduler
        pgbaton.io/cluster: shop-orders-644f7b8c
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - backup-scheduler
        command:
        - tini
        - --
        - pgbaton-service
        env:
        - name: PGBATON_ETCD_ENDPOINTS
          value: "https://localhost:2379,https://localhost:2379,https://localhost:2379"
        - name: PGBATON_ETCD_TLS_AUTHORITY
          value: /run/secrets/tls/ca.crt
        - name: PGBATON_ETCD_TLS_CERTIFICATE
          value: /run/secrets/tls/tls.crt
        - name: PGBATON_ETCD_TLS_KEY
          value: /run/secrets/tls/tls.key
        - name: XDG_CACHE_HOME
          value: /tmp/cache
        - name: PGBATON_INSTANCE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PGBATON_ONLY_CLUSTER
          value: shop-orders-644f7b8c
        - name: PGBATON_EVENTS_VIA_ETCD
          value: "true"
        - name: QUARKUS_HTTP_HOST
          value: 0.0.0.0
        - name: PGBATON_HTTP_TLS_CERTIFICATE
          value: /run/secrets/tls/tls.crt
        - name: PGBATON_HTTP_TLS_KEY
          value: /run/secrets/tls/tls.key
        - name: PGBATON_HTTP_TOKEN_FILE
          value: /run/secrets/pgbaton/token
        - name: PGBATON_IMMEDIATE_FIRST_BACKUP
          value: "true"
        - name: PGBATON_DRILL_FOLDER
          value: /var/lib/postgresql/drills
        image: pgbaton/postgres:test
        imagePullPolicy: Never
        livenessProbe:
          failureThreshold: 10
          httpGet:
            path: /q/health/live
            port: http
            scheme: HTTPS
          periodSeconds: 30
          successThreshold: 1
          timeoutSeconds: 30
        name: backup-scheduler
        ports:
        - containerPort: 8084
          name: http
          protocol: TCP
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 50m
            memory: 192Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /q/health/live
            port: http
            scheme: HTTPS
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 30
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /run/secrets/pgbaton
          name: passwords
        - mountPath: /run/secrets/tls
          name: tls
        - mountPath: /run/secrets/repository
          name: repository
        - mountPath: /var/lib/postgresql
          name: drills
        - mountPath: /tmp
          name: tmp
      dnsConfig:
        options:
        - name: timeout
          value: "1"
        - name: attempts
          value: "2"
        - name: no-tld-query
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/arch: amd64
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: backup-scheduler
            pgbaton.io/cluster: shop-orders-644f7b8c
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: backup-scheduler
            pgbaton.io/cluster: shop-orders-644f7b8c
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: passwords
        secret:
          defaultMode: 256
          items:
          - key: pgbaton
            path: shop-orders-644f7b8c.pgbaton
          - key: token
            path: token
          secretName: orders-mounted-passwords
      - name: tls
        secret:
          defaultMode: 256
          secretName: orders-scheduler-tls
      - name: repository
        secret:
          defaultMode: 256
          secretName: orders-repository
      - ephemeral:
          volumeClaimTemplate:
            metadata: {}
            spec:
              accessModes:
              - ReadWriteOnce
              resources:
                requests:
                  storage: 20Gi
              volumeMode: Filesystem
        name: drills
      - emptyDir: {}
        name: tmp
---
apiVersion: v1
data:
  databases.sql: '...'
  nodes: '...'
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-postgres-setup
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
type: Opaque
---
apiVersion: v1
data:
  location: '...'
  pgbackrest.conf: '...'
  wal-g-15.json: '...'
  wal-g-16.json: '...'
  wal-g-18.json: '...'
  wal-g-19.json: '...'
  wal-g.json: '...'
kind: Secret
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-repository
  namespace: shop
type: Opaque
---
apiVersion: v1
data:
  ca.crt: '...'
  tls-combined.pem: '...'
  tls.crt: '...'
  tls.key: '...'
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-scheduler-tls
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
type: Opaque
