apiVersion: v1
kind: Service
metadata:
  name: etcd
  namespace: {{ .Release.Namespace }}
spec:
  clusterIP: None
  # The members must resolve each other's names before any of them is ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: etcd }
  ports:
    - { name: client, port: 2379 }
    - { name: peer, port: 2380 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  namespace: {{ .Release.Namespace }}
spec:
  serviceName: etcd
  replicas: {{ .Values.etcd.members }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: etcd }
  template:
    metadata:
      labels:
        {{- include "pgbaton.labels" "etcd" | nindent 8 }}
    spec:
      {{- include "pgbaton.pod" (list . "etcd") | nindent 6 }}
      {{- include "pgbaton.apart" "etcd" | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: etcd
          {{- include "pgbaton.container" (list . "etcd") | nindent 10 }}
          env:
            - { name: ETCD_MEMBERS, value: {{ quote .Values.etcd.members }} }
            # Users log in with certificates, and their random passwords are discarded. At the default cost, adding one stalls a busy member.
            - { name: ETCD_BCRYPT_COST, value: "4" }
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          readinessProbe:
            httpGet: { path: /health, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 10
          resources: {{ toJson .Values.etcd.resources }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/etcd }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
      volumes:
        - name: tls
          secret: { secretName: pgbaton-etcd, defaultMode: 256 }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.etcd.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.etcd.size }} } }
