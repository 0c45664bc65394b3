apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: postgres-reader
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: postgres-reader }
  minReplicas: 2
  maxReplicas: 5
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }
  # Scale down slowly, because each new replica must first clone the database.
  behavior: { scaleDown: { stabilizationWindowSeconds: 1800 } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postgres-reader
spec:
  # The replicas field is omitted, because the autoscaler sets it.
  selector:
    matchLabels: { app.kubernetes.io/name: postgres-reader }
  template:
    metadata:
      labels: { app.kubernetes.io/name: postgres-reader, app.kubernetes.io/part-of: pgbaton, pgbaton.io/reads: "yes" }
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
            matchLabels: { app.kubernetes.io/name: postgres-reader }
      containers:
        - name: postgres
          image: pgbaton/postgres:0.8.0
          command: [tini, --, pgbaton-reader]
          env:
            - { name: POSTGRES, value: "3" }
          ports:
            - { name: postgres, containerPort: 5432 }
          readinessProbe:
            exec: { command: [pgbaton-reader-ready] }
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql }
            - { name: passwords, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: configuration, mountPath: /etc/pgbaton, readOnly: true }
            - { name: private, mountPath: /run/pgbaton }
            - { name: sockets, mountPath: /run/postgresql }
            - { name: memory, mountPath: /dev/shm }
            - { name: tmp, mountPath: /tmp }
      volumes:
        # This volume is deleted with its pod.
        - name: data
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 20Gi } }
        - name: passwords
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: pgbaton_repl, path: pgbaton_repl }]
        - name: certificate
          secret: { secretName: pgbaton-postgres, defaultMode: 0400 }
        - name: configuration
          configMap: { name: postgres }
        - name: private
          emptyDir: { medium: Memory }
        - name: sockets
          emptyDir: { medium: Memory }
        - name: memory
          emptyDir: { medium: Memory }
        - name: tmp
          emptyDir: {}
