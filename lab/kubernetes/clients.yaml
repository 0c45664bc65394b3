# Four clients on each node write through the Service orders-rw, with the settings that docs/install/kubernetes.md recommends.
# They print a line for each statement: "kept" or "failed", the client, the time, the pool's address, and the row's id or the error.
# Three clients keep their connection and write twice a second. The fourth logs in once a second. More would overload two cores.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: clients
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: clients }
  template:
    metadata:
      labels: { app.kubernetes.io/name: clients }
    spec:
      terminationGracePeriodSeconds: 1
      # Provides ORDERS_RW_SERVICE_HOST, the Service's address.
      enableServiceLinks: true
      automountServiceAccountToken: false
      dnsConfig:
        options: [{ name: timeout, value: "1" }, { name: attempts, value: "1" }, { name: no-tld-query }]
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: clients
          image: pgbaton/postgres:0.8.0
          env:
            - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: orders-app, key: password } } }
            - name: CONNECTION
              value: >-
                host=orders-rw,orders-rw hostaddr=$(ORDERS_RW_SERVICE_HOST), port=6432 dbname=orders user=app
                sslmode=verify-full sslrootcert=/run/secrets/tls/ca.crt
                connect_timeout=3 keepalives_idle=2 keepalives_interval=1 keepalives_count=3 tcp_user_timeout=3000
          command:
            - bash
            - -c
            - |
              # session CLIENT STATEMENTS
              session() {
                  local pool=- error='' line
                  while read -r line; do
                      if [[ $line =~ ^[0-9a-f.:]+\|[0-9a-f-]{36}$ ]]; then
                          pool=${line%|*}
                          echo "kept $NODE/$1 $EPOCHREALTIME $pool ${line#*|}"
                      elif [[ $line ]]; then
                          error+=" $line"
                      fi
                  done < <(psql -XAtq "$CONNECTION" 2>&1 <<<"insert into kept default values returning inet_client_addr(), id \watch i=0.5 c=$2")
                  [[ -z $error ]] || echo "failed $NODE/$1 $EPOCHREALTIME $pool$error"
              }
              client() { while :; do session "$@"; sleep 1; done; }
              # After a power loss, the log starts with what was acknowledged before.
              touch /record/log && cat /record/log
              until psql -Xq "$CONNECTION" -c 'create table if not exists kept (id uuid primary key default gen_random_uuid())' 2>/dev/null; do sleep 1; done
              { client short 1 & client long-1 40 & client long-2 52 & client long-3 68; } | tee -a /record/log
          resources:
            # psql needs enough CPU to log in within connect_timeout while many services start on the same two cores.
            requests: { cpu: 200m, memory: 32Mi }
            limits: { memory: 128Mi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: authority, mountPath: /run/secrets/tls, readOnly: true }
            - { name: record, mountPath: /record }
      volumes:
        - name: authority
          secret: { secretName: orders-app, items: [{ key: ca.crt, path: ca.crt }] }
        - name: record
          emptyDir: {}
