# An S3 server for the tests. ${directory} is a directory of this machine with SeaweedFS's executable and a certificate.
apiVersion: v1
kind: Service
metadata: { name: s3 }
spec:
  selector: { app.kubernetes.io/name: s3 }
  ports: [{ port: 9000 }]
---
apiVersion: v1
kind: Pod
metadata:
  name: s3
  labels: { app.kubernetes.io/name: s3 }
spec:
  terminationGracePeriodSeconds: 1
  securityContext: { runAsUser: 0 }
  containers:
    - name: s3
      image: ${image}
      command: [/s3/weed, server, -dir=/tmp, -ip=127.0.0.1, -master.telemetry=false, -master.volumeSizeLimitMB=64, -volume.max=0]
      args: [-s3, -s3.ip.bind=0.0.0.0, -s3.port=9000, -s3.port.iceberg=0, -s3.cert.file=/s3/tls.crt, -s3.key.file=/s3/tls.key]
      env:
        - { name: AWS_ACCESS_KEY_ID, value: pgbaton }
        - { name: AWS_SECRET_ACCESS_KEY, value: "${key}" }
      readinessProbe: { tcpSocket: { port: 9000 }, periodSeconds: 5 }
      resources: { requests: { cpu: 100m } }
      volumeMounts: [{ name: files, mountPath: /s3, readOnly: true }]
  volumes: [{ name: files, hostPath: { path: "${directory}" } }]
