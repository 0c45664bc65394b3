apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  selector: { app.kubernetes.io/name: gateway }
  ports:
    - { name: http, port: 8080, targetPort: http, appProtocol: https }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
spec:
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: gateway }
  template:
    metadata:
      labels: { app.kubernetes.io/name: gateway }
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
      containers:
        - name: gateway
          image: pgbaton/pgbaton:0.8.0
          args: [gateway]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          ports:
            - { name: http, containerPort: 8080 }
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
            requests: { cpu: 50m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: receivers, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        # The URL and secret files of alert receivers. The gateway gets no database password.
        - name: receivers
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-receivers, optional: true }
        # The service's TLS certificate, and the token that authenticates HTTP requests between the services.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
