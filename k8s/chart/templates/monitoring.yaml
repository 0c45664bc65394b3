{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: pgbaton
  namespace: {{ .Release.Namespace }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, health-monitor, failover-coordinator] }]
  podMetricsEndpoints:
    - port: http
      path: /q/metrics
      scheme: https
      honorLabels: true
      authorization:
        credentials: { name: pgbaton-token, key: token }
      tlsConfig:
        serverName: gateway
        ca:
          secret: { name: pgbaton-services, key: ca.crt }
      relabelings:
        - { action: replace, targetLabel: job, replacement: pgbaton }
---
# The nodes of the BatonClusters with spec.metrics, in all namespaces.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: pgbaton-postgres
  namespace: {{ .Release.Namespace }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  namespaceSelector: { any: true }
  selector:
    matchLabels: { app.kubernetes.io/name: postgres, app.kubernetes.io/managed-by: pgbaton }
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_label_pgbaton_io_cluster], targetLabel: cluster }
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: pgbaton
  namespace: {{ .Release.Namespace }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "files/pgbaton.rules.yml" | nindent 2 }}
{{- end }}
