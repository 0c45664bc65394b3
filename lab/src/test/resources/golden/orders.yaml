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
        pgbaton.io/spec-hash: 82cc3c5c9c665a68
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
          optional: true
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
kind: StatefulSet
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-pool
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
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: pgbouncer
      pgbaton.io/cluster: shop-orders-644f7b8c
  serviceName: orders-pool
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbouncer
        pgbaton.io/service: orders-rw
        pgbaton.io/spec-hash: a4c49a8bdda4f094
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: pgbaton
        app.kubernetes.io/name: pgbouncer
        pgbaton.io/accepts-clients: "yes"
        pgbaton.io/cluster: shop-orders-644f7b8c
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: PGBOUNCER_AUTH_FILE
          value: /run/secrets/pgbaton/users
        - name: PGBOUNCER_FRAGMENT
          value: /run/pgbouncer/shop-orders-644f7b8c.ini
        image: pgbaton/pgbouncer:test
        imagePullPolicy: Never
        lifecycle:
          preStop:
            exec:
              command:
              - sleep
              - "3"
        name: pgbouncer
        ports:
        - containerPort: 6432
          name: pgbouncer
          protocol: TCP
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 200m
            memory: 32Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - grep
            - --quiet
            - host=
            - /run/pgbouncer/shop-orders-644f7b8c.ini
          failureThreshold: 2147483647
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 10
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbaton
          name: configuration
        - mountPath: /run/secrets/pgbaton
          name: passwords
        - mountPath: /run/secrets/tls
          name: tls
        - mountPath: /run/pgbouncer
          name: databases
        - mountPath: /run/pgbaton
          name: private
        - mountPath: /etc/hosts
          name: databases
          readOnly: true
          subPath: hosts
      dnsConfig:
        options:
        - name: timeout
          value: "1"
        - name: attempts
          value: "2"
        - name: no-tld-query
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      initContainers:
      - args:
        - pool-configurator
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
        - name: PGBATON_POOLS
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PGBATON_RECONCILE_INTERVAL
          value: 3s
        - name: PGBATON_HOSTS_FILE
          value: /run/pgbouncer/hosts
        image: pgbaton/pgbaton:test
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
        name: pool-configurator
        ports:
        - containerPort: 8083
          name: http
          protocol: TCP
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 192Mi
        restartPolicy: Always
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
          name: console
        - mountPath: /run/secrets/tls
          name: tls
        - mountPath: /run/pgbouncer
          name: databases
        - mountPath: /tmp
          name: tmp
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
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: pgbouncer
            pgbaton.io/cluster: shop-orders-644f7b8c
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: pgbouncer
            pgbaton.io/cluster: shop-orders-644f7b8c
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: passwords
        secret:
          defaultMode: 256
          secretName: orders-pgbouncer-users
      - name: console
        secret:
          defaultMode: 256
          items:
          - key: pgbaton_pool
            path: shop-orders-644f7b8c.pgbaton_pool
          - key: token
            path: token
          secretName: orders-mounted-passwords
      - name: tls
        secret:
          defaultMode: 256
          secretName: orders-pgbouncer-tls
      - configMap:
          defaultMode: 420
          name: orders-pgbouncer
        name: configuration
      - emptyDir: {}
        name: databases
      - emptyDir:
          medium: Memory
        name: private
      - emptyDir: {}
        name: tmp
  updateStrategy:
    type: OnDelete
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-0
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  - name: pgbackrest
    port: 8432
    protocol: TCP
    targetPort: 8432
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
    statefulset.kubernetes.io/pod-name: orders-0
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-1
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  - name: pgbackrest
    port: 8432
    protocol: TCP
    targetPort: 8432
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
    statefulset.kubernetes.io/pod-name: orders-1
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-2
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  - name: pgbackrest
    port: 8432
    protocol: TCP
    targetPort: 8432
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
    statefulset.kubernetes.io/pod-name: orders-2
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-nodes
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  clusterIP: None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-pool
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  clusterIP: None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: pgbouncer
    port: 6432
    protocol: TCP
    targetPort: 6432
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: pgbouncer
    pgbaton.io/cluster: shop-orders-644f7b8c
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-primary
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
    pgbaton.io/role: primary
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-ro
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    app.kubernetes.io/name: postgres
    pgbaton.io/cluster: shop-orders-644f7b8c
    pgbaton.io/reads: "yes"
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-rw
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: pgbouncer
    port: 6432
    protocol: TCP
    targetPort: 6432
  selector:
    app.kubernetes.io/name: pgbouncer
    pgbaton.io/cluster: shop-orders-644f7b8c
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
data:
  pg_hba.conf: |
    hostssl pgbouncer pgbaton_pool all scram-sha-256
    host pgbouncer all all reject
    hostssl all pgbaton_monitor all scram-sha-256
    hostssl all "app" all scram-sha-256
  pgbouncer.ini: |
    [databases]
    %include /run/pgbouncer/shop-orders-644f7b8c.ini

    [pgbouncer]
    listen_addr = *
    listen_port = 6432
    unix_socket_dir =
    auth_type = hba
    auth_hba_file = /etc/pgbaton/pg_hba.conf
    auth_file = /run/pgbaton/users
    admin_users = pgbaton_pool
    client_tls_sslmode = require
    client_tls_cert_file = /run/secrets/tls/tls.crt
    client_tls_key_file = /run/secrets/tls/tls.key
    server_tls_sslmode = verify-full
    server_tls_ca_file = /run/secrets/tls/ca.crt
    pool_mode = transaction
    max_client_conn = 500
    default_pool_size = 20
    max_prepared_statements = 200
    server_reset_query = RESET ALL; RESET SESSION AUTHORIZATION; RESET ROLE; CLOSE ALL; DISCARD TEMP; DISCARD SEQUENCES; UNLISTEN *
    server_reset_query_always = 1
    ignore_startup_parameters = extra_float_digits
    server_login_retry = 0.1
    server_connect_timeout = 2
    server_lifetime = 30
    tcp_keepalive = 1
    tcp_keepidle = 30
    tcp_keepintvl = 10
    tcp_keepcnt = 6
    max_db_connections = 0
kind: ConfigMap
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-pgbouncer
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
---
apiVersion: v1
data:
  pg_hba.conf: |
    # The superuser has the pod's own socket only.
    local    all          postgres                 peer
    hostssl  replication  pgbaton,pgbaton_repl     all  scram-sha-256
    hostssl  postgres     pgbaton_repl             all  scram-sha-256
    hostssl  all          pgbaton,pgbaton_monitor  all  scram-sha-256
    host all,replication postgres,pgbaton,pgbaton_monitor,pgbaton_repl all reject
    host postgres all all reject
    hostssl all "app" all scram-sha-256
  postgresql.conf: |
    # Each node's postgresql.conf includes this file; docs/install/servers.md says why.
    listen_addresses = '*'
    unix_socket_directories = '/run/postgresql'
    max_connections = 100
    # The pools of several databases and roles can use up max_connections, which must not lock pgbaton out.
    reserved_connections = 10
    shared_buffers = 128MB
    password_encryption = scram-sha-256
    wal_level = replica
    wal_log_hints = on
    wal_keep_size = 256MB
    # A quarter of the volume.
    max_slot_wal_keep_size = 5120MB
    max_wal_senders = 20
    max_replication_slots = 10
    wal_retrieve_retry_interval = 1s
    shared_preload_libraries = 'libpqwalreceiver'
    wal_receiver_timeout = 3s
    tcp_keepalives_idle = 30
    tcp_keepalives_interval = 10
    tcp_keepalives_count = 6
    log_line_prefix = '%m [%p] %q%u@%d %a '
    log_timezone = UTC
    timezone = UTC
    include_if_exists '/run/pgbaton/pod.conf'
    include_if_exists '/run/pgbaton/extensions.conf'
kind: ConfigMap
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-postgres
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
---
apiVersion: v1
data:
  ca.crt: '...'
  dbname: '...'
  direct-jdbc-uri: '...'
  direct-uri: '...'
  host: '...'
  jdbc-uri: '...'
  password: '...'
  port: '...'
  uri: '...'
  username: '...'
kind: Secret
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-app
  namespace: shop
type: Opaque
---
apiVersion: v1
data:
  app: '...'
  pgbaton: '...'
  pgbaton_monitor: '...'
  pgbaton_pool: '...'
  pgbaton_repl: '...'
  token: '...'
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-mounted-passwords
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
  app: '...'
  pgbaton: '...'
  pgbaton_monitor: '...'
  pgbaton_pool: '...'
  pgbaton_repl: '...'
  token: '...'
immutable: true
kind: Secret
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-passwords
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
  name: orders-pgbouncer-tls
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
  users: '...'
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-pgbouncer-users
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
  databases.sql: '...'
  parameters.sql: '...'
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
  name: orders-postgres-tls
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
type: Opaque
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
      pgbaton.io/cluster: shop-orders-644f7b8c
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-pool
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: pgbouncer
      pgbaton.io/cluster: shop-orders-644f7b8c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-coordinator
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: pgbaton-coordinator
subjects:
- kind: ServiceAccount
  name: failover-coordinator
  namespace: pgbaton-system
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations: {}
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: pgbaton
    pgbaton.io/cluster: shop-orders-644f7b8c
  name: orders-ingress
  namespace: shop
  ownerReferences:
  - apiVersion: pgbaton.io/v1alpha1
    controller: true
    kind: BatonCluster
    name: orders
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          pgbaton.io/cluster: shop-orders-644f7b8c
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pgbaton-system
      podSelector:
        matchLabels:
          app.kubernetes.io/part-of: pgbaton
    ports:
    - port: 5432
      protocol: TCP
    - port: 6432
      protocol: TCP
  podSelector:
    matchLabels:
      pgbaton.io/cluster: shop-orders-644f7b8c
  policyTypes:
  - Ingress
