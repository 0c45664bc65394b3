# Adds 2 to 5 read replicas, scaled by their CPU load. Commits do not wait for them, and they are never promoted.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [readers.yaml]
patches:
  - target: { kind: Service, name: orders-ro }
    patch: |
      - { op: remove, path: /spec/selector/app.kubernetes.io~1name }
  - target: { kind: NetworkPolicy, name: clients }
    patch: |
      - { op: add, path: /spec/podSelector/matchExpressions/0/values/-, value: postgres-reader }
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres }
    targets:
      - select: { kind: Deployment, name: postgres-reader }
        fieldPaths: ["spec.template.spec.containers.[name=postgres].env.[name=POSTGRES].value"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-storage }
    targets:
      - select: { kind: Deployment, name: postgres-reader }
        fieldPaths: ["spec.template.spec.volumes.[name=data].ephemeral.volumeClaimTemplate.spec.resources.requests.storage"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-cpu }
    targets:
      - select: { kind: Deployment, name: postgres-reader }
        fieldPaths: ["spec.template.spec.containers.[name=postgres].resources.requests.cpu"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-memory }
    targets:
      - select: { kind: Deployment, name: postgres-reader }
        fieldPaths:
          - "spec.template.spec.containers.[name=postgres].resources.requests.memory"
          - "spec.template.spec.containers.[name=postgres].resources.limits.memory"
