apiVersion: v1
kind: ServiceAccount
metadata:
  name: operator
  namespace: {{ .Release.Namespace }}
---
# What the operator needs in the whole Kubernetes cluster, to report the status of every resource and to place pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pgbaton-operator-status
rules:
  - { apiGroups: [pgbaton.io], resources: [batonclusters], verbs: [get, list, watch, patch] }
  - { apiGroups: [pgbaton.io], resources: [batonclusters/status], verbs: [patch] }
  - { apiGroups: [pgbaton.io], resources: [batonclusters/finalizers], verbs: [update] }
  - { apiGroups: [""], resources: [pods, nodes], verbs: [get, list, watch] }
  - { apiGroups: [""], resources: [persistentvolumes], verbs: [get] }
  - { apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [get] }
  - { apiGroups: [""], resources: [events], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pgbaton-operator-status
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pgbaton-operator-status }
subjects:
  - { kind: ServiceAccount, name: operator, namespace: {{ .Release.Namespace }} }
---
# The name does not contain the release's, so Helm refuses a second installation: two control planes must never manage one cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pgbaton-operator
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [get, create, update, patch, delete] }
  - { apiGroups: [""], resources: [configmaps], verbs: [get, create, patch, delete] }
  - { apiGroups: [""], resources: [services], verbs: [get, list, create, patch, delete] }
  - { apiGroups: [""], resources: [serviceaccounts], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [patch, delete] }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, patch] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get, create, patch, delete] }
  - { apiGroups: [apps], resources: [deployments], verbs: [get, create, patch, delete] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, create, patch, delete] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, create, patch, delete] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [get, create, patch] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [pgbaton-coordinator], verbs: [bind] }
{{- /* An upgrade from an installation for all namespaces must not take the operator away from a cluster. */}}
{{- if and .Values.namespaces (lookup "rbac.authorization.k8s.io/v1" "ClusterRoleBinding" "" "pgbaton-operator") }}
{{- range (lookup "pgbaton.io/v1alpha1" "BatonCluster" "" "").items }}
{{- if not (has .metadata.namespace $.Values.namespaces) }}
{{- fail (printf "BatonCluster %s/%s is outside the value namespaces; list the namespaces of all clusters there, as in --set 'namespaces={%[1]s}'" .metadata.namespace .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The empty name stands for all namespaces. */}}
{{- range $namespace := empty .Values.namespaces | ternary (list "") (append (.Values.namespaces | default list) .Release.Namespace | uniq) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not $namespace }}Cluster{{ end }}RoleBinding
metadata:
  name: pgbaton-operator
  {{- with $namespace }}
  namespace: {{ quote . }}
  {{- end }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pgbaton-operator }
subjects:
  - { kind: ServiceAccount, name: operator, namespace: {{ $.Release.Namespace }} }
{{- end }}
