apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: {{ .Release.Namespace }}
spec:
  selector: { app.kubernetes.io/name: gateway }
  ports:
    - { name: https, port: 8080, targetPort: http }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  namespace: {{ .Release.Namespace }}
spec:
  replicas: {{ .Values.gateway.replicas }}
  selector:
    matchLabels: { app.kubernetes.io/name: gateway }
  template:
    metadata:
      {{- include "pgbaton.evictable" . | nindent 6 }}
      labels:
        {{- include "pgbaton.labels" "gateway" | nindent 8 }}
    spec:
      {{- include "pgbaton.pod" (list . "gateway") | nindent 6 }}
      {{- include "pgbaton.apart" "gateway" | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        # The memory limit also covers the pgbaton commands that administrators run in this pod.
        - {{ include "pgbaton.service" (dict "root" . "name" "gateway" "port" 8080 "own" dict "values" .Values.gateway) | indent 10 | trim }}
      volumes:
        {{- include "pgbaton.serviceVolumes" (list . "pgbaton-gateway" "pgbaton-receivers") | nindent 8 }}
