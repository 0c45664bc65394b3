{{- if (.Values.networkPolicies).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pgbaton
  namespace: {{ .Release.Namespace }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/part-of: pgbaton }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/part-of: pgbaton }
    {{- with .Values.networkPolicies.metricsFrom }}
    - ports: [{ port: 8080, endPort: 8082 }, { port: 2381 }]
      from: {{ toJson . }}
    {{- end }}
---
# Anyone can set this label, so etcd also requires a certificate.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
  namespace: {{ .Release.Namespace }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: etcd }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 2379 }]
      from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: { app.kubernetes.io/managed-by: pgbaton }
{{- with .Values.networkPolicies.gatewayFrom }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
  namespace: {{ $.Release.Namespace }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: gateway }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
      from: {{ toJson . }}
{{- end }}
{{- end }}
