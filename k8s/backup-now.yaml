# A Job that takes a backup, and completes when the backup is in the repository: kubectl create -n NAMESPACE -f k8s/backup-now.yaml
# With a registry: sed 's,image: ,&registry.example.com/,' k8s/backup-now.yaml | kubectl create -n NAMESPACE -f -
apiVersion: batch/v1
kind: Job
metadata:
  generateName: backup-
  labels: { app.kubernetes.io/name: backup, app.kubernetes.io/part-of: pgbaton }
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: { app.kubernetes.io/name: backup, app.kubernetes.io/part-of: pgbaton }
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: backup
          image: pgbaton/pgbaton:0.8.0
          command: [pgbaton, backup, now]
          env:
            - { name: PGBATON_ETCD, value: "https://etcd-0.etcd:2379,https://etcd-1.etcd:2379,https://etcd-2.etcd:2379" }
            - { name: PGBATON_ETCD_TLS_AUTHORITY, value: /run/secrets/tls/ca.crt }
            - { name: PGBATON_ETCD_TLS_CERTIFICATE, value: /run/secrets/tls/tls.crt }
            - { name: PGBATON_ETCD_TLS_KEY, value: /run/secrets/tls/tls.key }
          resources:
            requests: { cpu: 50m, memory: 192Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: certificate
          secret: { secretName: pgbaton-services, defaultMode: 0400 }
        - name: tmp
          emptyDir: {}
