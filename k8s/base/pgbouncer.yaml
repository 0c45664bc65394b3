# The read-write endpoint for clients. Its address stays the same when the primary changes.
apiVersion: v1
kind: Service
metadata:
  name: orders-rw
spec:
  selector: { app.kubernetes.io/name: pgbouncer }
  ports:
    - { name: pgbouncer, port: 6432, targetPort: pgbouncer }
---
# Gives each PgBouncer pod its own DNS name, which pgbaton uses to reach the admin console.
apiVersion: v1
kind: Service
metadata:
  name: pgbouncer
spec:
  clusterIP: None
  # The pool-configurator must reach PgBouncer before the pod is ready for clients.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: pgbouncer }
  ports:
    - { name: pgbouncer, port: 6432 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pgbouncer
spec:
  serviceName: pgbouncer
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: pgbouncer }
  template:
    metadata:
      # The coordinator sets this label to "no" while the pool is unreachable or routes to an old primary, and during that time
      # adds the label to the selector of the Service that the annotation names.
      labels: { app.kubernetes.io/name: pgbouncer, pgbaton.io/accepts-clients: "yes" }
      annotations: { pgbaton.io/service: orders-rw }
    spec:
      enableServiceLinks: false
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
            matchLabels: { app.kubernetes.io/name: pgbouncer }
      # Running transactions have this long to finish when the pod is terminated.
      terminationGracePeriodSeconds: 60
      initContainers:
        # A sidecar container: it starts before PgBouncer and stops after it.
        - name: pool-configurator
          restartPolicy: Always
          image: pgbaton/pgbaton:0.8.0
          args: [pool-configurator]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            # Manage the pool in cluster.yaml that has the same name as this pod.
            - { name: PGBATON_POOLS, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PGBATON_HOSTS_FILE, value: /run/pgbouncer/hosts }
          ports:
            - { name: http, containerPort: 8083 }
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
          resources:
            requests: { cpu: 50m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: console, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: databases, mountPath: /run/pgbouncer }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: pgbouncer
          image: pgbaton/pgbouncer:0.8.0
          env:
            - { name: PGBOUNCER_USERS, value: "app pgbaton pgbaton_monitor" }
          ports:
            - { name: pgbouncer, containerPort: 6432 }
          # The pod is ready once PgBouncer routes to a primary. It stays ready during an etcd outage, so it keeps its clients.
          readinessProbe:
            exec: { command: [grep, --quiet, host=, /run/pgbouncer/databases.ini] }
            periodSeconds: 5
            timeoutSeconds: 10
          lifecycle:
            # Wait until the Service sends new clients to other pods. The image's stop signal, SIGINT, then lets running transactions
            # finish.
            preStop:
              exec: { command: [sleep, "3"] }
          resources:
            requests: { cpu: 50m, memory: 32Mi }
            limits: { memory: 256Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: configuration, mountPath: /etc/pgbaton, readOnly: true }
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: databases, mountPath: /run/pgbouncer }
            # The configurator keeps the nodes' addresses in this file, so that a failover needs no DNS answer.
            - { name: databases, mountPath: /etc/hosts, subPath: hosts, readOnly: true }
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: private, mountPath: /run/pgbaton }
      volumes:
        - name: configuration
          configMap: { name: pgbouncer }
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: app, path: app }, { key: pgbaton, path: pgbaton }, { key: pgbaton_monitor, path: pgbaton_monitor }]
        - name: console
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: pgbaton, path: pgbaton }]
        - name: databases
          emptyDir: {}
        - name: private
          emptyDir: { medium: Memory }
        - name: certificate
          secret: { secretName: pgbaton-pgbouncer, defaultMode: 0400 }
        # The service's TLS certificate, and the token that authenticates HTTP requests between the services.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
