# The image etcd with Debian's etcd, which the images of version 0.4.0 had. EtcdUpgradeTest upgrades from it.
ARG IMAGE=pgbaton/etcd
FROM ${IMAGE}
USER root
RUN rm /usr/local/bin/etcd /usr/local/bin/etcdctl && install-packages etcd-server etcd-client
USER 999:999
