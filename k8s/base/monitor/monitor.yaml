apiVersion: v1
kind: Service
metadata:
  name: health-monitor
spec:
  selector: { app.kubernetes.io/name: health-monitor }
  ports:
    - { name: http, port: 8081, appProtocol: https }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: health-monitor
spec:
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: health-monitor }
  template:
    metadata:
      labels: { app.kubernetes.io/name: health-monitor }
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
      # Prefer a host without a monitor of another vantage. The pod that this one replaces in a rollout does not count.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                # Do not use matchLabels: kustomize would add the vantage label to it, and the selector would match only this monitor.
                labelSelector:
                  matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [health-monitor] }]
                mismatchLabelKeys: [pgbaton.io/vantage]
      containers:
        - name: health-monitor
          image: pgbaton/pgbaton:0.8.0
          args: [health-monitor]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PGBATON_VANTAGE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['pgbaton.io/vantage']" } } }
            # Advertise the Service's name, because the certificate is issued for that name.
            - { name: PGBATON_ADVERTISED_ADDRESS, value: "health-monitor-$(PGBATON_VANTAGE):8081" }
          ports:
            - { name: http, containerPort: 8081 }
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
            periodSeconds: 10
            timeoutSeconds: 30
            # A slow monitor stays in its Service, because it has no substitute.
            failureThreshold: 30
          resources:
            requests: { cpu: 100m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        # The passwords of the monitor role and of PgBouncer's admin console.
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: pgbaton_monitor, path: pgbaton_monitor }, { key: pgbaton, path: pgbaton }]
        # The service's TLS certificate, and the token that authenticates HTTP requests between the services.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
