# A template, because Helm does not upgrade the files in crds/. Helm keeps it on uninstall: deleting it would delete every cluster.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: batonclusters.pgbaton.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  group: pgbaton.io
  scope: Namespaced
  names: { kind: BatonCluster, listKind: BatonClusterList, plural: batonclusters, singular: batoncluster, shortNames: [baton] }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Ready, type: string, jsonPath: .status.readyNodes }
        - { name: Primary, type: string, jsonPath: .status.primary }
        - { name: Failover, type: string, jsonPath: .status.failover }
        - { name: Backup, type: string, jsonPath: .status.lastBackup }
        - { name: Status, type: string, jsonPath: .status.summary }
        - { name: Postgres, type: integer, jsonPath: .status.postgres, priority: 1 }
        - { name: Cluster, type: string, jsonPath: .status.clusterName, priority: 1 }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          description: A highly available PostgreSQL cluster with PgBouncer, managed by pgbaton.
          type: object
          required: [spec]
          x-kubernetes-validations:
            - rule: self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')
              message: metadata.name must have at most 40 lower-case letters, digits and hyphens, and begin with a letter
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object, properties: { name: { type: string, maxLength: 253 } } }
            spec:
              description: The desired state of the cluster.
              type: object
              required: [storage]
              x-kubernetes-validations:
                - { rule: "!has(self.restore) || has(self.restore.secret) || has(self.backup)", message: restore.secret is required without spec.backup }
                - { rule: "!has(self.restore) || !has(self.__import__)", message: restore and import exclude each other }
              properties:
                postgres:
                  description: The major version of PostgreSQL. Raising it starts an online upgrade, and setting it back before the switchover cancels that.
                  type: integer
                  enum: [15, 16, 17, 18, 19]
                  default: 17
                imageTag:
                  description: The tag of the PostgreSQL image, for another minor version or your extensions. The default is the chart's tag.
                  type: string
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$
                nodes:
                  description: The number of PostgreSQL nodes. With two, writes wait while one is down, unless durability.whenShort is degrade.
                  type: integer
                  minimum: 2
                  maximum: 5
                  default: 3
                pools:
                  description: The number of PgBouncer pods.
                  type: integer
                  minimum: 1
                  maximum: 9
                  default: 2
                database:
                  description: The name of the database, which the role app owns. It cannot be changed later.
                  type: string
                  pattern: ^[a-z][a-z0-9_]*$
                  maxLength: 63
                  default: app
                  x-kubernetes-validations:
                    - { rule: self == oldSelf, message: the database cannot be renamed }
                    - { rule: "!(self in ['postgres', 'template0', 'template1', 'pgbouncer'])", message: this name is reserved }
                storage:
                  description: The volume of each node.
                  type: object
                  required: [size]
                  properties:
                    size:
                      description: The size, such as 200Gi. Allow for two copies of the database, which a re-clone needs. Volumes only grow.
                      type: string
                      pattern: ^[1-9][0-9]{0,8}(Mi|Gi|Ti|M|G|T)$
                      maxLength: 11
                    storageClassName:
                      description: The storage class; the default is that of the Kubernetes cluster. It cannot be changed later.
                      type: string
                      maxLength: 253
                  x-kubernetes-validations:
                    - rule: has(self.storageClassName) == has(oldSelf.storageClassName) && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)
                      message: the storage class cannot be changed
                resources:
                  description: The resources of each node. A change restarts the nodes one at a time.
                  type: object
                  default: {}
                  properties:
                    cpu:
                      description: The CPU request, such as 2 or 500m. There is no CPU limit.
                      x-kubernetes-int-or-string: true
                      pattern: ^[0-9]{1,6}(m|\.[0-9]{1,3})?$
                      minimum: 0
                      default: 100m
                    memory:
                      description: The memory request and limit, at least 512Mi. shared_buffers is a quarter of it, unless parameters sets it.
                      type: string
                      pattern: ^[1-9][0-9]{0,8}(Mi|Gi|Ti|M|G|T)$
                      maxLength: 11
                      default: 1Gi
                      x-kubernetes-validations:
                        - { rule: "!quantity(self).isLessThan(quantity('512Mi'))", message: memory must be at least 512Mi }
                parameters:
                  description: PostgreSQL parameters for all nodes, such as max_connections or shared_preload_libraries. The nodes are restarted if a parameter needs that.
                  type: object
                  default: {}
                  additionalProperties: { x-kubernetes-preserve-unknown-fields: true }
                pgHba:
                  description: Lines of pg_hba.conf for your roles, such as "hostssl orders reporting 10.0.0.0/8 scram-sha-256". The pools apply them too. They precede the default, which allows every declared role with TLS and a password.
                  type: array
                  default: []
                  maxItems: 200
                  items: { type: string, maxLength: 500 }
                databases:
                  description: Further databases, and the extensions of any database. Removing an entry drops nothing.
                  type: array
                  default: []
                  maxItems: 50
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name:
                        description: The name of the database.
                        type: string
                        pattern: ^[a-z][a-z0-9_]*$
                        maxLength: 63
                        x-kubernetes-validations:
                          - { rule: "!(self in ['postgres', 'template0', 'template1', 'pgbouncer'])", message: this name is reserved }
                      owner: { type: string, pattern: "^[a-z]([a-z0-9_]*[a-z0-9])?$", maxLength: 63, default: app, description: The role app or one of spec.roles. }
                      extensions:
                        description: The extensions to create. The image must contain them.
                        type: array
                        default: []
                        maxItems: 50
                        items: { type: string, pattern: "^[a-z][a-z0-9_-]*$", maxLength: 63 }
                roles:
                  description: Further roles, and the settings of the role app. Removing an entry disables the role's login, and drops nothing.
                  type: array
                  default: []
                  maxItems: 50
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: { type: string, pattern: "^[a-z]([a-z0-9_]*[a-z0-9])?$", maxLength: 63, description: The name of the role. }
                      login: { type: boolean, default: true, description: Whether the role can log in. }
                      connectionLimit: { type: integer, minimum: -1, maximum: 262143, default: -1, description: The limit of connections to each node; -1 for none. }
                      memberOf:
                        description: Declared roles, or predefined ones such as pg_read_all_data and pg_monitor.
                        type: array
                        default: []
                        maxItems: 50
                        items: { type: string, pattern: "^[a-z]([a-z0-9_]*[a-z0-9])?$", maxLength: 63 }
                      passwordSecret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: A Secret with the key password. By default a password is generated. }
                      superuser: { type: boolean, default: false, description: "Whether the role is a superuser, which can run programs in the pods and break the failover guarantee. It cannot use the pools." }
                      createdb: { type: boolean, description: "Whether the role can create databases. If this is not set, the attribute is left as it is." }
                      createrole: { type: boolean, description: "Whether the role can create roles. On PostgreSQL 15 that amounts to a superuser. If this is not set, the attribute is left as it is." }
                      replication: { type: boolean, description: "Whether the role can use replication slots. If this is not set, the attribute is left as it is." }
                backup:
                  description: Scheduled backups and WAL archiving to S3. Adding or removing this section restarts the nodes.
                  type: object
                  required: [secret]
                  properties:
                    secret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: "A Secret with the keys endpoint, bucket, and either access-key-id and secret-access-key, or key-type with the value web-id. region, prefix and ca.crt are optional." }
                    prefix: { type: string, pattern: "^(/?[A-Za-z0-9_][-A-Za-z0-9_.]*(/[A-Za-z0-9_][-A-Za-z0-9_.]*)*/?)?$", maxLength: 253, description: "The path in the bucket, in place of the Secret's prefix. Kubernetes clusters that share a bucket need different ones." }
                    encryptionSecret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: "A Secret whose entry named key encrypts the backups and the WAL, with pgBackRest. It cannot be added or changed without a new prefix." }
                    engine: { type: string, enum: [pgbackrest, wal-g], default: pgbackrest, description: The backup tool. WAL-G must be added to the image. }
                    schedule: { type: string, default: "0 2 * * *", description: The cron schedule of full backups. }
                    incremental: { type: string, description: The cron schedule of incremental backups with pgBackRest. }
                    drills: { type: string, description: The cron schedule of restore tests. }
                    timeZone: { type: string, default: UTC, description: The time zone of the schedules. }
                    keep: { type: integer, minimum: 1, maximum: 9999, default: 7, description: The number of full backups to retain. }
                restore:
                  description: Creates the cluster from backups (point-in-time recovery). This has no effect on a cluster that has data.
                  type: object
                  required: [cluster]
                  x-kubernetes-validations:
                    - { rule: "[has(self.time), has(self.lsn), has(self.beforeXid), has(self.restorePoint)].filter(set, set).size() <= 1", message: "specify only one of time, lsn, beforeXid and restorePoint" }
                    - { rule: "!has(self.optional) || !self.optional || !(has(self.time) || has(self.lsn) || has(self.beforeXid) || has(self.restorePoint) || has(self.timeline))", message: "an optional restore recovers to the end of the WAL archive; remove the recovery target or optional" }
                  properties:
                    cluster: { type: string, pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", maxLength: 63, description: The name of the resource that was backed up. It need not exist any longer. }
                    namespace: { type: string, pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", maxLength: 63, description: The namespace of that resource; the default is this one. }
                    secret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: The Secret of its bucket; the default is backup.secret. }
                    engine: { type: string, enum: [pgbackrest, wal-g], description: "Its backup tool; the default is backup.engine, or else pgbackrest." }
                    time: { type: string, format: date-time, description: "The recovery target, such as 2026-11-22T02:57:00+01:00; the default is the end of the WAL archive." }
                    lsn: { type: string, pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$", description: "Recovers the WAL before this position, such as 16/B374D848." }
                    beforeXid: { type: integer, format: int64, minimum: 3, description: Stops recovery just before the transaction with this ID commits. }
                    restorePoint: { type: string, minLength: 1, maxLength: 63, description: Recovers to the point that pg_create_restore_point gave this name. }
                    timeline: { type: integer, format: int32, minimum: 1, description: "The timeline to recover along; the default is the one that the cluster had at the target time, and otherwise the newest." }
                    prefix: { type: string, pattern: "^(/?[A-Za-z0-9_][-A-Za-z0-9_.]*(/[A-Za-z0-9_][-A-Za-z0-9_.]*)*/?)?$", maxLength: 253, description: "Its path in the bucket; the default is the Secret's prefix, or backup.prefix if secret is not set." }
                    encryptionSecret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: "The Secret with its encryption key; the default is backup.encryptionSecret if secret is not set." }
                    optional: { type: boolean, description: "Whether an empty database is created if nothing is stored at that path. One manifest then serves the first installation and disaster recovery." }
                import:
                  description: Creates the cluster from a database of another PostgreSQL server. Removing this section cancels an incomplete import.
                  type: object
                  required: [secret]
                  properties:
                    secret: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: "A Secret with the source's host, dbname, username and password, and optionally port, sslmode and ca.crt." }
                    publication: { type: string, pattern: "^[A-Za-z_][A-Za-z0-9_]*$", maxLength: 63, description: "A publication of all of the source's tables. The cluster follows it until you set the annotation pgbaton.io/complete-import. By default, the import is a dump and restore." }
                    rowSecurity: { type: string, enum: [force, bypass], description: "Whether row security policies apply to the database's owner, which owns all imported tables. Required if the source has such tables without FORCE ROW LEVEL SECURITY." }
                    excludeSchemas: { type: array, maxItems: 100, items: { type: string, minLength: 1, maxLength: 63 }, description: The names of schemas that are not imported. }
                    excludeExtensions: { type: array, maxItems: 100, items: { type: string, pattern: "^[A-Za-z0-9_-]+$", maxLength: 63 }, description: The names of extensions that are not imported. }
                pgbouncer:
                  description: The settings of each PgBouncer. They take effect without a restart.
                  type: object
                  default: {}
                  properties:
                    poolMode: { type: string, enum: [transaction, session], default: transaction, description: "The pool_mode. In session mode, a switchover disconnects the clients." }
                    poolSize: { type: integer, minimum: 1, maximum: 10000, default: 20, description: The number of server connections for each pair of database and role (default_pool_size). }
                    maxClientConnections: { type: integer, minimum: 20, maximum: 20000, default: 500, description: "The number of client connections (max_client_conn), including a few of pgbaton's own. PgBouncer's memory limit is 256Mi for each 5000; a change of that limit restarts the pools." }
                    maxDatabaseConnections: { type: integer, minimum: 0, maximum: 10000, default: 0, description: The number of server connections for each database (max_db_connections); 0 for no limit. }
                    resetAfterTransaction: { type: boolean, default: true, description: "Whether a client's settings, role, temporary tables and cursors are discarded after each transaction, in transaction mode. Go's lib/pq then needs binary_parameters=yes. With false, they reach other clients." }
                services:
                  description: How the Services for clients are exposed.
                  type: object
                  default: {}
                  properties:
                    readWrite:
                      description: The Service NAME-rw.
                      type: object
                      x-kubernetes-validations:
                        - { rule: "self.type == 'LoadBalancer' || size(self.loadBalancerSourceRanges) == 0", message: loadBalancerSourceRanges needs the type LoadBalancer }
                      properties:
                        type: { type: string, enum: [ClusterIP, NodePort, LoadBalancer], default: ClusterIP, description: The type of the Service. }
                        annotations: { type: object, default: {}, additionalProperties: { type: string }, description: The annotations of the Service. }
                        loadBalancerSourceRanges: { type: array, default: [], items: { type: string }, description: The addresses that the load balancer admits. }
                    readOnly:
                      description: The Service NAME-ro.
                      type: object
                      x-kubernetes-validations:
                        - { rule: "self.type == 'LoadBalancer' || size(self.loadBalancerSourceRanges) == 0", message: loadBalancerSourceRanges needs the type LoadBalancer }
                      properties:
                        type: { type: string, enum: [ClusterIP, NodePort, LoadBalancer], default: ClusterIP, description: The type of the Service. }
                        annotations: { type: object, default: {}, additionalProperties: { type: string }, description: The annotations of the Service. }
                        loadBalancerSourceRanges: { type: array, default: [], items: { type: string }, description: The addresses that the load balancer admits. }
                    primary:
                      description: The Service NAME-primary.
                      type: object
                      x-kubernetes-validations:
                        - { rule: "self.type == 'LoadBalancer' || size(self.loadBalancerSourceRanges) == 0", message: loadBalancerSourceRanges needs the type LoadBalancer }
                      properties:
                        type: { type: string, enum: [ClusterIP, NodePort, LoadBalancer], default: ClusterIP, description: The type of the Service. }
                        annotations: { type: object, default: {}, additionalProperties: { type: string }, description: The annotations of the Service. }
                        loadBalancerSourceRanges: { type: array, default: [], items: { type: string }, description: The addresses that the load balancer admits. }
                certificateNames:
                  description: Further host names in the certificates of PgBouncer and PostgreSQL. Each needs at least three labels, no wildcard, and must be outside the Kubernetes cluster's domain.
                  type: array
                  default: []
                  maxItems: 20
                  items: { type: string, maxLength: 253 }
                metrics:
                  description: Whether each node runs the Prometheus exporter for PostgreSQL, on port 9187. A change restarts the nodes.
                  type: boolean
                  default: false
                durability:
                  description: Synchronous replication, as in the cluster file.
                  type: object
                  default: {}
                  properties:
                    synchronousStandbys: { type: integer, description: The number of standbys that each commit waits for; default 1. }
                    whenShort: { type: string, enum: [block, degrade], description: Whether writes wait if too few standbys remain; default block. }
                    shrinkAfter: { type: string, description: How long a synchronous standby may be down before it is dropped; default 10s. }
                failover:
                  description: Failure detection and automatic failover, as in the cluster file.
                  type: object
                  default: {}
                  properties:
                    mode: { type: string, enum: [automatic, manual, advise], description: Whether a failover is automatic; default automatic. }
                    silence: { type: string, description: How long the primary may be unresponsive; default 3s. }
                    restartGrace: { type: string, description: How long the primary may take to start or stop; default 5s. }
                    blockAfter: { type: string, description: How long after each failover no automatic one starts. By default only the third within 15 minutes has that effect. }
                    promotionTimeout: { type: string, description: How long a promotion that is in progress may take; default 1m. }
                    waitForPrimary: { type: string, description: How long a failover waits for the primary if only one standby is left; default 10m. }
                drain:
                  description: How long switchovers, restarts, evictions and major upgrades wait for transactions, as in the cluster file.
                  type: object
                  default: {}
                  properties:
                    waitTimeout: { type: string, description: The limit while clients keep working; default 30s. }
                    pauseTimeout: { type: string, description: The limit while the pools queue new transactions; default 10s. }
                reads:
                  description: The read-only Service, as in the cluster file.
                  type: object
                  default: {}
                  properties:
                    maxLag: { type: string, description: The greatest replication lag of a standby that serves reads; default 10s. }
                    whenNone: { type: string, enum: [refuse, primary], description: Where reads go if no standby qualifies; default refuse. }
                allowedDifferences:
                  description: The findings of the alert not-ready that are intended, such as login:ROLE, as in the cluster file.
                  type: array
                  default: []
                  items: { type: string }
                nodeSelector:
                  description: The node selector of the cluster's pods.
                  type: object
                  default: {}
                  additionalProperties: { type: string }
                tolerations:
                  description: The tolerations of the cluster's pods.
                  type: array
                  default: []
                  items:
                    type: object
                    properties:
                      key: { type: string }
                      operator: { type: string, enum: [Exists, Equal] }
                      value: { type: string }
                      effect: { type: string, enum: [NoSchedule, PreferNoSchedule, NoExecute] }
                      tolerationSeconds: { type: integer, format: int64 }
                affinity:
                  description: The affinity of the cluster's pods, as in a pod's spec.
                  type: object
                  default: {}
                  x-kubernetes-preserve-unknown-fields: true
                priorityClassName: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: The priority class of the cluster's pods. }
                serviceAccountName: { type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", maxLength: 253, description: "The service account of the cluster's pods, for a web identity. Its API token is not mounted." }
                podLabels: { type: object, default: {}, additionalProperties: { type: string }, description: Further labels of the cluster's pods. }
                podAnnotations: { type: object, default: {}, additionalProperties: { type: string }, description: Further annotations of the cluster's pods. }
            status:
              description: The observed state of the cluster.
              type: object
              properties:
                observedGeneration: { type: integer, format: int64, description: The generation of the resource that this status describes. }
                clusterName: { type: string, description: The cluster's name for the pgbaton command and the API. }
                postgres: { type: integer, description: The major version that serves clients. }
                readyNodes: { type: string, description: "The number of ready nodes, and that of the wanted ones." }
                primary: { type: string, description: The name of the primary. }
                failover: { type: string, description: "Whether a standby would replace a failed primary: possible, limited (not if its host or zone fails), refused or unknown." }
                lastBackup: { type: string, description: "When the last successful backup ended, or none or unknown." }
                summary: { type: string, description: "Healthy, or the reason of the most important condition." }
                conditions:
                  description: The conditions, in the format of Kubernetes' own objects.
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { type: string }
                      status: { type: string, enum: ["True", "False", Unknown] }
                      reason: { type: string }
                      message: { type: string }
                      observedGeneration: { type: integer, format: int64 }
                      lastTransitionTime: { type: string, format: date-time }
