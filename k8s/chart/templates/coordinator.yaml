apiVersion: v1
kind: ServiceAccount
metadata:
  name: failover-coordinator
  namespace: {{ .Release.Namespace }}
---
# The operator binds this role in each namespace that has a cluster. A coordinator labels the pods for the Services, restarts a node by
# deleting its pod, and changes the selector of the read-write Service to exclude a failed PgBouncer.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pgbaton-coordinator
rules:
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, delete] }
  - { apiGroups: [""], resources: [services], verbs: [get, patch] }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: failover-coordinator
  namespace: {{ .Release.Namespace }}
spec:
  replicas: {{ .Values.coordinator.replicas }}
  selector:
    matchLabels: { app.kubernetes.io/name: failover-coordinator }
  template:
    metadata:
      {{- include "pgbaton.evictable" . | nindent 6 }}
      labels:
        {{- include "pgbaton.labels" "failover-coordinator" | nindent 8 }}
        pgbaton.io/reads-passwords: "yes"
    spec:
      {{- include "pgbaton.pod" (list . "failover-coordinator") | nindent 6 }}
      {{- include "pgbaton.apart" "failover-coordinator" | nindent 6 }}
      serviceAccountName: failover-coordinator
      containers:
        {{- $own := dict "PGBATON_OPERATOR_PODS" "true" "PGBATON_ADVERTISED_ADDRESS" "$(POD_IP):8082" }}
        - {{ include "pgbaton.service" (dict "root" . "name" "failover-coordinator" "port" 8082 "own" $own "values" .Values.coordinator) | indent 10 | trim }}
      volumes:
        {{- include "pgbaton.serviceVolumes" (list . "pgbaton-services" "pgbaton-control-passwords") | nindent 8 }}
