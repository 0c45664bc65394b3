apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pgbouncer
spec:
  template:
    spec:
      initContainers:
        # Starts first, because it creates the hosts file that pgpool mounts.
        - name: pool-configurator
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
            # Manage both pools of this pod, by their names in cluster.yaml.
            - { name: PGBATON_POOLS, value: "pgbouncer-$(POD),pgpool-$(POD)", valueFrom: null }
        # A sidecar container: it stops only after the pod's PgBouncer has stopped.
        - name: pgpool
          restartPolicy: Always
          image: pgbaton/pgpool:0.8.0
          ports:
            - { name: pgpool, containerPort: 9999 }
            - { name: pcp, containerPort: 9898 }
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 512Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: pgpool, mountPath: /etc/pgpool, readOnly: true }
            - { name: passwords-of-pgpool, mountPath: /run/secrets/pgbaton, readOnly: true }
            - { name: certificate, mountPath: /run/secrets/tls, readOnly: true }
            - { name: state-of-pgpool, mountPath: /run/pgpool }
            - { name: databases, mountPath: /etc/hosts, subPath: hosts, readOnly: true }
      volumes:
        - name: pgpool
          configMap: { name: pgpool }
        - name: passwords-of-pgpool
          secret:
            secretName: pgbaton-passwords
            defaultMode: 0400
            items: [{ key: app, path: app }, { key: pgbaton, path: pgbaton }, { key: pgbaton_monitor, path: pgbaton_monitor }]
        # The pool-configurator logs in through pgpool-II as the monitor role.
        - name: console
          secret:
            items: [{ key: pgbaton, path: pgbaton }, { key: pgbaton_monitor, path: pgbaton_monitor }]
        - name: state-of-pgpool
          emptyDir: { medium: Memory }
