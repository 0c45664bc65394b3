# For tests that do not measure failure detection. While pods start on a machine with two cores, probes exceed the default timeout. Each
# timeout is followed by a new TLS login, which adds to the load, and switchovers are refused while a monitor cannot reach the primary.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: Deployment, name: health-monitor-.* }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: PGBATON_PROBE_TIMEOUT, value: 2s } }
