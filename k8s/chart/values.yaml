images:
  # The images are PREFIX/pgbaton, PREFIX/postgres, PREFIX/pgbouncer, PREFIX/etcd and PREFIX/kafka.
  prefix: pgbaton
  # Default: the chart's appVersion.
  tag: ""
  # The pods run only on hosts with this kubernetes.io/arch. Set it to "" for images that support all of your hosts.
  architecture: amd64
  # Default: Never with the prefix pgbaton, whose images are loaded on the hosts, and otherwise IfNotPresent.
  pullPolicy: ""
  # The names of Secrets with registry credentials. They must also exist in each cluster's namespace.
  pullSecrets: []

# The namespaces that may have BatonClusters. They must exist. [] allows all, which lets the operator read every Secret and run pods anywhere.
namespaces: [default]

# These three apply to the control plane's pods. A BatonCluster has its own nodeSelector and tolerations.
nodeSelector: {}
tolerations: []
priorityClassName: ""

etcd:
  # The number of members, the size and the storage class are fixed at the installation.
  members: 3
  size: 2Gi
  # Default: the default storage class.
  storageClassName: ""
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { memory: 1Gi }

coordinator:
  replicas: 2
  # Settings as environment variables, such as PGBATON_FLEET_MOST.
  env: {}
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    # The limit also covers the pgbaton commands that administrators run in this pod.
    limits: { memory: 768Mi }

monitor:
  env: {}
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    limits: { memory: 384Mi }

gateway:
  replicas: 2
  env: {}
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    limits: { memory: 768Mi }

operator:
  env: {}
  resources:
    requests: { cpu: 50m, memory: 192Mi }
    limits: { memory: 512Mi }

kafka:
  # Your own brokers. If this is empty, the chart runs one broker, whose events are lost with its pod. Failover does not need Kafka.
  bootstrapServers: ""
  # A Secret with the client settings for your brokers. Its keys become environment variables, such as KAFKA_SECURITY_PROTOCOL.
  settingsSecret: ""
  # A Secret with the files that those settings name. It is mounted at /run/secrets/kafka.
  filesSecret: ""
  resources:
    requests: { cpu: 50m, memory: 384Mi }
    limits: { memory: 768Mi }

networkPolicies:
  # Restricts incoming connections to the control plane and to each cluster. A cluster admits clients from its own namespace.
  enabled: false
  # Who may reach the gateway, and the metrics, as entries of a NetworkPolicy's "from". For example:
  # [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
  gatewayFrom: []
  metricsFrom: []

# These need the Prometheus Operator.
monitoring:
  podMonitor: false
  rules: false
  # The labels by which your Prometheus selects PodMonitors and PrometheusRules.
  labels: {}
