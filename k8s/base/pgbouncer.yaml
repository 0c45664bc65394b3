# Where clients connect: it never changes, the databases behind it do.
apiVersion: v1
kind: Service
metadata:
  name: orders-rw
spec:
  selector: { app.kubernetes.io/name: pgbouncer }
  ports:
    - { name: pgbouncer, port: 6432, targetPort: pgbouncer }
---
# Gives each pod a name of its own, by which pgbaton reaches its console.
apiVersion: v1
kind: Service
metadata:
  name: pgbouncer
spec:
  clusterIP: None
  # The configurator leads a PgBouncer before clients may come.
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
      # So long may transactions run on when the pod ends.
      terminationGracePeriodSeconds: 60
      initContainers:
        # Runs beside PgBouncer, from before its start until after its end.
        - name: pool-configurator
          restartPolicy: Always
          image: pgbaton/pgbaton:0.1.0
          args: [pool-configurator]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            # The pool in cluster.yaml that has the pod's name.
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
          image: pgbaton/pgbouncer:0.1.0
          env:
            - { name: PGBOUNCER_USERS, value: "app pgbaton pgbaton_monitor" }
          ports:
            - { name: pgbouncer, containerPort: 6432 }
          # Once it is led to a primary. That etcd is away takes no client from it.
          readinessProbe:
            exec: { command: [grep, --quiet, host=, /run/pgbouncer/databases.ini] }
            periodSeconds: 5
            timeoutSeconds: 10
          lifecycle:
            # New clients go elsewhere first; then the image's SIGINT lets transactions end.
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
        # What it shows and asks for: its certificate, and the services' token.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
