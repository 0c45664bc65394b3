{{- define "pgbaton.tag" }}{{ .Values.images.tag | default .Chart.AppVersion }}{{ end }}

{{/* The default prefix is that of locally built images. Pulling them would run whatever has that name on Docker Hub. */}}
{{- define "pgbaton.pullPolicy" }}{{ .Values.images.pullPolicy | default (eq .Values.images.prefix "pgbaton" | ternary "Never" "IfNotPresent") }}{{ end }}

{{- define "pgbaton.etcdEndpoints" }}
{{- range $number := until (int .Values.etcd.members) }}{{ if $number }},{{ end }}https://etcd-{{ $number }}.etcd.{{ $.Release.Namespace }}.svc:2379{{ end }}
{{- end }}

{{/* The labels of a pod. Takes the component's name. */}}
{{- define "pgbaton.labels" -}}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: pgbaton
{{- end }}

{{/* The fields that all pods have. Takes the root context and the component's name. */}}
{{- define "pgbaton.pod" }}
{{- $values := (first .).Values -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- /* A DNS pod on a failed host receives queries for about 50 s. By default each of them would block its caller for 10 s. */}}
dnsConfig:
  options: [{ name: timeout, value: "1" }, { name: attempts, value: "2" }, { name: no-tld-query }]
topologySpreadConstraints:
{{- $constraints := dict "kubernetes.io/hostname" "DoNotSchedule" "topology.kubernetes.io/zone" "ScheduleAnyway" }}
{{- /* An etcd member must be able to return to its volume, even if another host is empty (docs/design/decisions/0152). */}}
{{- if eq (last .) "etcd" }}{{ $_ := unset $constraints "kubernetes.io/hostname" }}{{ end }}
{{- range $key, $otherwise := $constraints }}
  - topologyKey: {{ $key }}
    maxSkew: 1
    whenUnsatisfiable: {{ $otherwise }}
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels: { app.kubernetes.io/name: {{ last $ }} }
{{- end }}
{{- $selector := $values.nodeSelector | default dict | deepCopy }}
{{- with $values.images.architecture }}{{ $_ := merge $selector (dict "kubernetes.io/arch" .) }}{{ end }}
{{- with $selector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with $values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with $values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with $values.images.pullSecrets }}
imagePullSecrets:
{{- range . }}
  - name: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields that all containers have. Takes the root context and the image's name. */}}
{{- define "pgbaton.container" }}
{{- $root := first . -}}
image: {{ printf "%s/%s:%s" $root.Values.images.prefix (last .) (include "pgbaton.tag" $root) | quote }}
imagePullPolicy: {{ include "pgbaton.pullPolicy" $root }}
securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
{{- end }}

{{/* The probes of a service. Takes HTTP or HTTPS. A restart would slow a busy host down further, so only five minutes without an answer cause one. */}}
{{- define "pgbaton.probes" -}}
startupProbe:
  httpGet: { path: /q/health/live, port: http, scheme: {{ . }} }
  periodSeconds: 2
  timeoutSeconds: 30
  failureThreshold: 300
livenessProbe:
  httpGet: { path: /q/health/live, port: http, scheme: {{ . }} }
  periodSeconds: 30
  timeoutSeconds: 30
  failureThreshold: 10
readinessProbe:
  httpGet: { path: /q/health/ready, port: http, scheme: {{ . }} }
  periodSeconds: 10
  timeoutSeconds: 30
{{- end }}

{{/* The container of a shared service. Takes a dictionary: root, name, port, the chart's variables (own) and the service's section of the values (values). */}}
{{- define "pgbaton.service" -}}
name: {{ .name }}
{{ include "pgbaton.container" (list .root "pgbaton") }}
args: [{{ .name }}]
{{- with .root.Values.kafka.settingsSecret }}
envFrom:
  - secretRef: { name: {{ quote . }} }
{{- end }}
env:
  - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
{{- range $name, $value := mergeOverwrite (include "pgbaton.settings" .root | fromYaml) .own .values.env }}
  - { name: {{ $name }}, value: {{ quote $value }} }
{{- end }}
ports:
  - { name: http, containerPort: {{ .port }} }
{{ include "pgbaton.probes" "HTTPS" }}
{{- if eq .name "health-monitor" }}
  # A slow monitor stays in its Service, because it has no substitute.
  failureThreshold: 30
{{- end }}
resources: {{ toJson .values.resources }}
volumeMounts:
  - { name: secrets, mountPath: /run/secrets/pgbaton, readOnly: true }
  - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
  - { name: tmp, mountPath: /tmp }
{{- if .root.Values.kafka.filesSecret }}
  - { name: kafka, mountPath: /run/secrets/kafka, readOnly: true }
{{- end }}
{{- end }}

{{/* The volumes of a shared service. Takes the root context, and the names of the Secrets with its certificate and its passwords. */}}
{{- define "pgbaton.serviceVolumes" -}}
- name: secrets
  secret: { secretName: {{ last . }}, defaultMode: 256, optional: true }
- name: tls
  projected:
    defaultMode: 256
    sources:
      - secret: { name: {{ index . 1 }} }
      - secret: { name: pgbaton-token }
- name: tmp
  emptyDir: {}
{{- with (first .).Values.kafka.filesSecret }}
- name: kafka
  secret: { secretName: {{ quote . }}, defaultMode: 256 }
{{- end }}
{{- end }}

{{/* The settings of all shared services. */}}
{{- define "pgbaton.settings" -}}
QUARKUS_HTTP_HOST: 0.0.0.0
PGBATON_ETCD_ENDPOINTS: {{ include "pgbaton.etcdEndpoints" . }}
PGBATON_ETCD_TLS_AUTHORITY: /run/secrets/tls/ca.crt
PGBATON_ETCD_TLS_CERTIFICATE: /run/secrets/tls/tls.crt
PGBATON_ETCD_TLS_KEY: /run/secrets/tls/tls.key
PGBATON_HTTP_TLS_AUTHORITY: /run/secrets/tls/ca.crt
PGBATON_HTTP_TLS_CERTIFICATE: /run/secrets/tls/tls.crt
PGBATON_HTTP_TLS_KEY: /run/secrets/tls/tls.key
PGBATON_HTTP_TOKEN_FILE: /run/secrets/tls/token
XDG_CACHE_HOME: /tmp/cache
{{- if .Values.kafka.bootstrapServers }}
KAFKA_BOOTSTRAP_SERVERS: {{ quote .Values.kafka.bootstrapServers }}
{{- else }}
KAFKA_BOOTSTRAP_SERVERS: kafka-broker:9092
KAFKA_SECURITY_PROTOCOL: SSL
KAFKA_SSL_TRUSTSTORE_TYPE: PEM
KAFKA_SSL_TRUSTSTORE_LOCATION: /run/secrets/tls/ca.crt
KAFKA_SSL_KEYSTORE_TYPE: PEM
KAFKA_SSL_KEYSTORE_LOCATION: /run/secrets/tls/tls-combined.pem
{{- end }}
{{- end }}

{{/* Keeps the new pods of a Deployment apart during a rollout, while the spread constraint still counts the old ones. Takes the component's name. */}}
{{- define "pgbaton.apart" -}}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: { app.kubernetes.io/name: {{ . }} }
          matchLabelKeys: [pod-template-hash]
{{- end }}

{{/* The Cluster Autoscaler removes no host that has a pod with an emptyDir on disk, unless the pod allows it. Disruption budgets still apply. */}}
{{- define "pgbaton.evictable" -}}
annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict: "true" }
{{- end }}
