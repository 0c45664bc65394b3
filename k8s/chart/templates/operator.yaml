apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
  namespace: {{ .Release.Namespace }}
spec:
  # Failover does not depend on the operator, so one is enough.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: operator }
  template:
    metadata:
      labels:
        {{- include "pgbaton.labels" "operator" | nindent 8 }}
    spec:
      {{- include "pgbaton.pod" (list . "operator") | nindent 6 }}
      serviceAccountName: operator
      containers:
        - name: operator
          {{- include "pgbaton.container" (list . "pgbaton") | nindent 10 }}
          args: [operator]
          env:
            - { name: QUARKUS_HTTP_HOST, value: 0.0.0.0 }
            - { name: XDG_CACHE_HOME, value: /tmp/cache }
            - { name: PGBATON_NAMESPACE, value: {{ quote .Release.Namespace }} }
            - { name: PGBATON_ETCD_ENDPOINTS, value: {{ include "pgbaton.etcdEndpoints" . | quote }} }
            - { name: PGBATON_IMAGE_PREFIX, value: {{ quote .Values.images.prefix }} }
            - { name: PGBATON_IMAGE_TAG, value: {{ include "pgbaton.tag" . | quote }} }
            - { name: PGBATON_IMAGE_PULL_POLICY, value: {{ include "pgbaton.pullPolicy" . }} }
            {{- with .Values.images.architecture }}
            - { name: PGBATON_IMAGE_ARCHITECTURE, value: {{ quote . }} }
            {{- end }}
            {{- with .Values.namespaces }}
            - { name: PGBATON_NAMESPACES, value: {{ join "," . | quote }} }
            {{- end }}
            - { name: PGBATON_NETWORK_POLICIES, value: {{ (.Values.networkPolicies).enabled | default false | quote }} }
            {{- with (.Values.networkPolicies).metricsFrom }}
            - { name: PGBATON_METRICS_FROM, value: {{ toJson . | quote }} }
            {{- end }}
            {{- with .Values.images.pullSecrets }}
            - { name: PGBATON_IMAGE_PULL_SECRETS, value: {{ join "," . | quote }} }
            {{- end }}
            {{- range $name, $value := .Values.operator.env }}
            - { name: {{ $name }}, value: {{ quote $value }} }
            {{- end }}
          ports:
            - { name: http, containerPort: 8085 }
          {{- include "pgbaton.probes" "HTTP" | nindent 10 }}
          resources: {{ toJson .Values.operator.resources }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        # Holds the operator's key for etcd.
        - name: tmp
          emptyDir: { medium: Memory }
