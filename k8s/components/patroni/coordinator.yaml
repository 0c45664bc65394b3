apiVersion: apps/v1
kind: Deployment
metadata:
  name: failover-coordinator
spec:
  template:
    spec:
      volumes:
        # The coordinator queries the nodes as the monitor role, and logs in to Patroni's REST API as pgbaton.
        - name: passwords
          secret:
            items: [{ key: pgbaton, path: pgbaton }, { key: pgbaton_monitor, path: pgbaton_monitor }]
