# The overlay one-node with the image of this directory's Dockerfile.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../one-node]
images:
  - { name: pgbaton/etcd, newTag: debian }
