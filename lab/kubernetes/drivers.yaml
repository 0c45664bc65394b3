# Runs the clients of the directory "drivers" against a BatonCluster named orders, once the file /tmp/start exists.
apiVersion: v1
kind: Pod
metadata:
  name: drivers
  labels: { app.kubernetes.io/name: clients }
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 999
    fsGroup: 999
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: drivers
      image: pgbaton/kafka:drivers
      args:
        - bash
        - -c
        - |
          until [[ -e /tmp/start ]]; do sleep 1; done
          for driver in pgjdbc psycopg asyncpg node-postgres pgx lib-pq; do
              /drivers/run $driver pool &
              /drivers/run $driver direct &
          done
          wait
      resources:
        requests: { cpu: 200m, memory: 512Mi }
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumeMounts:
        - { name: app, mountPath: /run/secrets/app, readOnly: true }
  volumes:
    - name: app
      secret: { secretName: orders-app }
