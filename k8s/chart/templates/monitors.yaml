{{- range $vantage := list "a" "b" "c" }}
---
apiVersion: v1
kind: Service
metadata:
  name: health-monitor-{{ $vantage }}
  namespace: {{ $.Release.Namespace }}
spec:
  selector: { app.kubernetes.io/name: health-monitor, pgbaton.io/vantage: {{ $vantage }} }
  ports:
    - { name: http, port: 8081, appProtocol: https }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: health-monitor-{{ $vantage }}
  namespace: {{ $.Release.Namespace }}
spec:
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: health-monitor, pgbaton.io/vantage: {{ $vantage }} }
  template:
    metadata:
      {{- include "pgbaton.evictable" . | nindent 6 }}
      labels:
        {{- include "pgbaton.labels" "health-monitor" | nindent 8 }}
        pgbaton.io/vantage: {{ $vantage }}
        pgbaton.io/reads-passwords: "yes"
    spec:
      {{- include "pgbaton.pod" (list $ "health-monitor") | nindent 6 }}
      automountServiceAccountToken: false
      # During a rollout the old monitors still run, so only this keeps the new ones apart. It ignores the pod that this one replaces.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: health-monitor }
                mismatchLabelKeys: [pgbaton.io/vantage]
            {{- end }}
      containers:
        {{- $own := dict "PGBATON_VANTAGE" $vantage "PGBATON_ADVERTISED_ADDRESS" (printf "health-monitor-%s:8081" $vantage) }}
        - {{ include "pgbaton.service" (dict "root" $ "name" "health-monitor" "port" 8081 "own" $own "values" $.Values.monitor) | indent 10 | trim }}
      volumes:
        {{- include "pgbaton.serviceVolumes" (list $ "pgbaton-services" "pgbaton-monitor-passwords") | nindent 8 }}
{{- end }}
