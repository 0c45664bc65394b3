# Drains evict one member at a time, and members run on different hosts and in different zones, if possible.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [budgets.yaml]
patches:
  # A pod with a volume only prefers a host of its own, because a required spread could keep it from returning to that volume.
  - target: { kind: StatefulSet, name: postgres }
    patch: |
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: kubernetes.io/hostname
                  labelSelector: { matchLabels: { app.kubernetes.io/name: postgres } }
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: ScheduleAnyway
            nodeTaintsPolicy: Honor
            labelSelector: { matchLabels: { app.kubernetes.io/name: postgres } }
  - target: { kind: StatefulSet, name: etcd }
    patch: |
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: kubernetes.io/hostname
                  labelSelector: { matchLabels: { app.kubernetes.io/name: etcd } }
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: ScheduleAnyway
            nodeTaintsPolicy: Honor
            labelSelector: { matchLabels: { app.kubernetes.io/name: etcd } }
  # During a rollout, new monitors start while the old ones still run. The base's pod anti-affinity then keeps the new ones apart.
  - target: { kind: Deployment, name: health-monitor-.* }
    patch: |
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - topologyKey: kubernetes.io/hostname
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            # A tainted control-plane node must not count as an empty host, or the new pods of a rollout stay Pending.
            nodeTaintsPolicy: Honor
            labelSelector: { matchLabels: { app.kubernetes.io/name: health-monitor } }
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: ScheduleAnyway
            nodeTaintsPolicy: Honor
            labelSelector: { matchLabels: { app.kubernetes.io/name: health-monitor } }
  # Not a spread constraint: on hosts without a zone label, that would disable the base's spreading over hosts.
  - target: { kind: StatefulSet, name: pgbouncer }
    patch: |
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: topology.kubernetes.io/zone
                  labelSelector: { matchLabels: { app.kubernetes.io/name: pgbouncer } }
  - target: { kind: Deployment, name: failover-coordinator }
    patch: |
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: topology.kubernetes.io/zone
                  labelSelector: { matchLabels: { app.kubernetes.io/name: failover-coordinator } }
