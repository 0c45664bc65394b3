# Writes the changes of the slot "consumer" of a BatonCluster named orders to /tmp/changes. pg_recvlogical reconnects by itself.
apiVersion: v1
kind: Pod
metadata: { name: consumer }
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: RuntimeDefault } }
  containers:
    - name: consumer
      image: pgbaton/postgres:versions
      command: [/usr/lib/postgresql/17/bin/pg_recvlogical, --dbname=$(URI), --slot=consumer, --start, --fsync-interval=1, --file=/tmp/changes]
      env:
        - name: URI
          valueFrom:
            secretKeyRef: { name: orders-role-capture, key: direct-uri }
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
