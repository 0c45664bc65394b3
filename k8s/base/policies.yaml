# Other namespaces can reach pgbaton's pods only if they have one of the labels below, for example:
# kubectl label namespace shop pgbaton.io/clients=orders
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pgbaton
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/part-of: pgbaton }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/part-of: pgbaton }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: clients
spec:
  podSelector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [pgbouncer, postgres] }]
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 5432 }
        - { port: 6432 }
      from:
        - namespaceSelector: { matchLabels: { pgbaton.io/clients: orders } }
---
# Allows Prometheus to scrape the metrics of the services and of etcd.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: metrics
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/part-of: pgbaton }
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 8080, endPort: 8084 }
        - { port: 2381 }
      from:
        - namespaceSelector: { matchLabels: { pgbaton.io/metrics: orders } }
---
# Allows an ingress controller to reach the gateway's web page.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: page
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: gateway }
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 8080 }
      from:
        - namespaceSelector: { matchLabels: { pgbaton.io/page: orders } }
