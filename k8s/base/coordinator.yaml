# The coordinator uses this account to label the PostgreSQL pods with their roles, and to restart a node by deleting its pod.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: failover-coordinator
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: failover-coordinator
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # The coordinator changes this Service's selector to exclude failed PgBouncer pods.
  - apiGroups: [""]
    resources: [services]
    resourceNames: [orders-rw]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: failover-coordinator
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: failover-coordinator }
subjects:
  - { kind: ServiceAccount, name: failover-coordinator }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: failover-coordinator
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: failover-coordinator }
  template:
    metadata:
      labels: { app.kubernetes.io/name: failover-coordinator }
    spec:
      enableServiceLinks: false
      serviceAccountName: failover-coordinator
      # The token is mounted explicitly in the coordinator's container, so that the init container does not get it.
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: failover-coordinator }
      initContainers:
        # Applies the cluster file: declares the cluster at the first start, and updates it when the file has changed.
        - name: declare
          image: pgbaton/pgbaton:0.8.0
          command: [pgbaton-declare, /etc/pgbaton/cluster.yaml]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: POSTGRES, value: "3" }
            - { name: PGBOUNCER, value: "2" }
            - { name: DATABASE, value: orders }
          resources:
            requests: { cpu: 50m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: cluster, mountPath: /etc/pgbaton, readOnly: true }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: failover-coordinator
          image: pgbaton/pgbaton:0.8.0
          args: [failover-coordinator]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: PGBATON_ADVERTISED_ADDRESS, value: "$(POD_IP):8082" }
            - { name: PGBATON_PODS, value: "true" }
          ports:
            - { name: http, containerPort: 8082 }
          startupProbe:
            httpGet: { path: /q/health/live, port: http, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 30
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /q/health/live, port: http, scheme: HTTPS }
            # A restart costs CPU time and would slow a busy host down further, so only five minutes without an answer cause one.
            periodSeconds: 30
            timeoutSeconds: 30
            failureThreshold: 10
          readinessProbe:
            httpGet: { path: /q/health/ready, port: http, scheme: HTTPS }
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: { cpu: 100m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
      volumes:
        - name: cluster
          configMap: { name: cluster }
        # The control role's password.
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: pgbaton, path: pgbaton }]
        # The service's TLS certificate, and the token that authenticates HTTP requests between the services.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
        # The service account's credentials, in the layout that Kubernetes mounts by default and its clients expect.
        - name: account
          projected:
            sources:
              - serviceAccountToken: { path: token, expirationSeconds: 3607 }
              - configMap: { name: kube-root-ca.crt, items: [{ key: ca.crt, path: ca.crt }] }
              - downwardAPI: { items: [{ path: namespace, fieldRef: { fieldPath: metadata.namespace } }] }
