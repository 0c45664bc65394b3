# The production cluster. See docs/install/kustomize.md for how to customize it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: pgbaton-production
resources:
  - ../../base
  - values.yaml
components:
  - ../../components/values
  - ../../components/guarded
  - ../../components/three-hosts
  - ../../components/priority
images:
  - { name: pgbaton/pgbaton, newName: registry.example.com/pgbaton/pgbaton }
  - { name: pgbaton/postgres, newName: registry.example.com/pgbaton/postgres }
  - { name: pgbaton/pgbouncer, newName: registry.example.com/pgbaton/pgbouncer }
  - { name: pgbaton/etcd, newName: registry.example.com/pgbaton/etcd }
