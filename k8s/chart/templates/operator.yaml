apiVersion: v1
kind: ServiceAccount
metadata:
  name: operator
  namespace: {{ .Release.Namespace }}
---
# The name does not contain the release's, so Helm refuses a second installation: two control planes must never manage one cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pgbaton-operator
rules:
  - { apiGroups: [pgbaton.io], resources: [batonclusters], verbs: [get, list, watch, patch, update] }
  - { apiGroups: [pgbaton.io], resources: [batonclusters/status, batonclusters/finalizers], verbs: [get, patch, update] }
  - { apiGroups: [""], resources: [secrets], verbs: [get, create, update] }
  - { apiGroups: [""], resources: [configmaps], verbs: [get, create, patch] }
  - { apiGroups: [""], resources: [services], verbs: [get, list, create, patch, delete] }
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, delete] }
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, patch] }
  - { apiGroups: [""], resources: [nodes], verbs: [get] }
  - { apiGroups: [""], resources: [events], verbs: [create] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get, create, patch] }
  - { apiGroups: [apps], resources: [deployments], verbs: [get, create, patch, delete] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, create, patch] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [get, create, patch] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [pgbaton-coordinator], verbs: [bind] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pgbaton-operator
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pgbaton-operator }
subjects:
  - { kind: ServiceAccount, name: operator, namespace: {{ .Release.Namespace }} }
---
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
            - { name: PGBATON_IMAGE_PULL_POLICY, value: {{ .Values.images.pullPolicy }} }
            {{- with .Values.images.pullSecrets }}
            - { name: PGBATON_IMAGE_PULL_SECRETS, value: {{ join "," . | quote }} }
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
