# The primary has no budget of its own, which would block every drain of its host. It switches over when it is evicted.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postgres
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: postgres }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: etcd }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: health-monitor
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: health-monitor }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: failover-coordinator
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: failover-coordinator }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pgbouncer
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: pgbouncer }
