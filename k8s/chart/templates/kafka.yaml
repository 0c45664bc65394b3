{{- if not .Values.kafka.bootstrapServers }}
# This Service is headless, because kube-proxy rejects connections to one without endpoints. Linux keeps that error on a socket
# whose repeated SYN then succeeds, and Kafka's client spins on it for as long as the connection lasts.
apiVersion: v1
kind: Service
metadata:
  name: kafka-broker
  namespace: {{ .Release.Namespace }}
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: kafka }
  ports:
    - { name: kafka, port: 9092 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka
  namespace: {{ .Release.Namespace }}
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: kafka }
  template:
    metadata:
      {{- include "pgbaton.evictable" . | nindent 6 }}
      labels:
        {{- include "pgbaton.labels" "kafka" | nindent 8 }}
    spec:
      {{- include "pgbaton.pod" (list . "kafka") | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: kafka
          {{- include "pgbaton.container" (list . "kafka") | nindent 10 }}
          # The broker exits on SIGHUP, and so is restarted with a renewed certificate.
          command: [tini, --, pgbaton-reload, /run/secrets/tls, --, pgbaton-kafka]
          env:
            - { name: KAFKA_ADVERTISED, value: "kafka-broker:9092" }
            # The clusters' pods have certificates of the same CA, but must not publish observations that could cause a failover.
            - { name: KAFKA_USERS, value: "User:CN=pgbaton-services;User:CN=pgbaton-gateway;User:CN=pgbaton-kafka" }
          ports:
            - { name: kafka, containerPort: 9092 }
          readinessProbe:
            tcpSocket: { port: kafka }
            periodSeconds: 5
          resources: {{ toJson .Values.kafka.resources }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/kafka }
            - { name: tls, mountPath: /run/secrets/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: data
          emptyDir: {}
        - name: tls
          secret: { secretName: pgbaton-kafka, defaultMode: 256 }
        - name: tmp
          emptyDir: {}
{{- end }}
