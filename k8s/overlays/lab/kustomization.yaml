# A complete cluster on one Kubernetes node, for trying pgbaton out: ./pgbaton images, then kubectl apply -k k8s/overlays/lab
# All PostgreSQL pods run on the same node, even if there are several. To survive the loss of a node, use ../lab-three-nodes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: pgbaton-lab
resources:
  - ../../base
  - values.yaml
  - kafka.yaml
  # ./pgbaton images creates the directories secrets and images.
  - secrets
components:
  - ../../components/values
  - images
configMapGenerator:
  - name: services
    behavior: merge
    literals:
      - KAFKA_SECURITY_PROTOCOL=SSL
      - KAFKA_SSL_TRUSTSTORE_TYPE=PEM
      - KAFKA_SSL_TRUSTSTORE_LOCATION=/run/secrets/tls/ca.crt
      - KAFKA_SSL_KEYSTORE_TYPE=PEM
      - KAFKA_SSL_KEYSTORE_LOCATION=/run/secrets/tls/tls-combined.pem
patches:
  # Allow connections from clients in the cluster's own namespace.
  - target: { kind: Namespace }
    patch: |
      - { op: add, path: /metadata/labels/pgbaton.io~1clients, value: orders }
  # The storage classes of most single-node clusters do not provide ReadWriteMany volumes.
  - target: { kind: PersistentVolumeClaim, name: backups }
    patch: |
      - { op: replace, path: /spec/accessModes, value: [ReadWriteOnce] }
