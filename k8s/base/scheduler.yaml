# The backup repository, on a volume that all nodes share. It is not needed if pgbackrest.conf uses an S3 bucket.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 20Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: backup-scheduler
spec:
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: backup-scheduler }
  template:
    metadata:
      labels: { app.kubernetes.io/name: backup-scheduler }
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
        - name: backup-scheduler
          image: pgbaton/pgbaton:0.8.0
          args: [backup-scheduler]
          envFrom:
            - configMapRef: { name: services }
          env:
            - { name: PGBATON_INSTANCE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PGBATON_DRILL_FOLDER, value: /var/lib/postgresql/drills }
          ports:
            - { name: http, containerPort: 8084 }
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
            # This limit also covers the PostgreSQL server of a restore drill, and pgbaton commands that operators run in this pod.
            limits: { memory: 1Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: pgbackrest, mountPath: /etc/pgbackrest, readOnly: true }
            - { name: certificates, mountPath: /run/secrets/backups, readOnly: true }
            - { name: backups, mountPath: /var/lib/pgbackrest }
            - { name: drills, mountPath: /var/lib/postgresql }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        # The control role's password.
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: pgbaton, path: pgbaton }]
        - name: pgbackrest
          configMap: { name: postgres, items: [{ key: pgbackrest.conf, path: pgbackrest.conf }] }
        - name: certificates
          secret: { secretName: pgbaton-backups, defaultMode: 0400 }
        - name: backups
          persistentVolumeClaim: { claimName: backups }
        # Holds a full copy of the database while a restore drill runs.
        - name: drills
          emptyDir: {}
        # The service's TLS certificate, and the token that authenticates HTTP requests between the services.
        - name: tls
          projected:
            defaultMode: 0400
            sources:
              - secret: { name: pgbaton-services }
              - secret: { name: pgbaton-passwords, items: [{ key: token, path: token }] }
        - name: tmp
          emptyDir: {}
