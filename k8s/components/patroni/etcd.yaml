apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  template:
    spec:
      containers:
        - name: etcd
          # Patroni uses etcd's JSON API, which the gRPC gateway provides.
          args: [--enable-grpc-gateway=true]
          env:
            - { name: ETCD_JSON, value: "yes" }
