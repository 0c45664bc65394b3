# pgbaton's images. The targets are pgbaton, postgres, patroni, pgpool, pgbouncer, etcd and kafka. See docs/install/images.md.
#
#     ./mvnw -Dquick package
#     docker build --target postgres --tag pgbaton/postgres .
#
# ./pgbaton images builds only the stages named *-packages with network access.
ARG BASE=docker.io/library/debian:13-slim
# The stage or image that has /etcd and /etcdctl. ./pgbaton images passes the programs from its cache.
ARG ETCD=etcd-build

# Debian packages

FROM ${BASE} AS base
ENV PATH=/usr/local/bin:/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin LANG=C.UTF-8
# SIGINT requests PostgreSQL's fast shutdown; the other programs also stop on it.
STOPSIGNAL SIGINT
COPY --chmod=755 release/images/install-packages /usr/local/bin/
RUN groupadd --gid 999 postgres \
    && useradd --system --uid 999 --gid 999 --home-dir /var/lib/postgresql --shell /bin/bash postgres \
    && install -d -o 999 -g 999 /var/lib/postgresql /run/pgbaton /run/postgresql \
    && install-packages ca-certificates gzip netbase tini tzdata

# PostgreSQL and both pools depend on postgresql-common. Its dependency ssl-cert generates a private key, which must not be published.
FROM base AS common
RUN install-packages postgresql-common \
    && echo 'create_main_cluster = false' >>/etc/postgresql-common/createcluster.conf \
    && find /etc/ssl \( -name '*snakeoil*' -o -lname '*snakeoil*' \) -delete

FROM common AS pgbouncer-packages
RUN install-packages pgbouncer

FROM common AS pgpool-packages
RUN install-packages pgpool2

# The removed class data archives, 48 MB, are for JVM options that pgbaton does not use.
FROM common AS java
RUN install-packages openjdk-25-jre-headless && rm -f /usr/lib/jvm/*/lib/server/classes_*.jsa

# With POSTGRES_SOURCE=pgdg, PostgreSQL, pgBackRest and later extensions come from apt.postgresql.org.
FROM java AS postgresql
ARG POSTGRES_SOURCE=debian
RUN if [ "$POSTGRES_SOURCE" = pgdg ]; then \
        echo 'deb [signed-by=/usr/share/postgresql-common/pgdg/apt.postgresql.org.asc] https://apt.postgresql.org/pub/repos/apt trixie-pgdg main' \
            >/etc/apt/sources.list.d/pgdg.list; \
    fi \
    && install-packages postgresql-17 pgbackrest zstd
# An import keeps its source's locale, which is this one at most providers.
RUN localedef --inputfile=en_US --charmap=UTF-8 en_US.UTF-8

# Debian has only version 17. One image has all versions, because a major upgrade needs the programs of two.
FROM postgresql AS node-packages
ARG POSTGRES_VERSIONS=17
RUN install-packages prometheus-postgres-exporter $(printf 'postgresql-%s ' $POSTGRES_VERSIONS)

# Precompile Python's bytecode in a form that does not depend on modification times. A pod cannot write it, and without it each start of
# PostgreSQL by Patroni takes seconds.
FROM postgresql AS patroni-packages
ENV PYTHONPYCACHEPREFIX=/var/cache/python
RUN install-packages patroni python3-etcd \
    && find /usr -name __pycache__ -prune -exec rm -r {} + \
    && python3 -m compileall -q -f --invalidation-mode unchecked-hash -x '/(test|tests|pydoc_data)/' /usr/lib/python3.* /usr/lib/python3/dist-packages

# Build stages. The JVM accepts an ahead-of-time (AOT) cache only for jars with the recorded modification time, so that time is fixed.
# Two recordings never give the same bytes, and a changed image restarts its pods, so each stage copies only the files that it needs.

FROM node-packages AS guard-packages
ARG POSTGRES_VERSIONS=17
RUN install-packages gcc libc6-dev make
COPY commit-guard /build
RUN mkdir /guard \
    && for major in $POSTGRES_VERSIONS; do bash /build/install.sh "$major" || exit; done \
    && cp --parents /usr/lib/postgresql/*/lib/pgbaton_commit_guard.so /guard

FROM java AS recorder-packages
RUN install-packages etcd-server etcd-client

FROM recorder-packages AS recorder
WORKDIR /build
COPY --chmod=755 release/built.sh release/record-aot.sh release/images/install-jars k8s/images/pgbaton k8s/images/pgbaton-service /usr/local/bin/

FROM recorder AS command-build
COPY cli/target /opt/pgbaton/cli
RUN install-jars command

FROM recorder AS scheduler-build
COPY backup-scheduler/target backup-scheduler/target
RUN install-jars services

FROM recorder AS services-build
COPY health-monitor/target health-monitor/target
COPY pool-configurator/target pool-configurator/target
COPY gateway/target gateway/target
COPY failover-coordinator/target failover-coordinator/target
COPY operator/target operator/target
RUN install-jars services

FROM base AS etcd-build
RUN install-packages golang-go
COPY release/etcd /build
RUN /build/build.sh /

FROM ${ETCD} AS etcd-programs

FROM node-packages AS node
COPY --from=guard-packages /guard/usr /usr
COPY --chmod=755 share/pgbaton-archive share/pgbaton-hand-over /usr/local/bin/
COPY --from=command-build /opt /opt
COPY --chmod=644 share/grants.sql share/grants-backup.sql /opt/pgbaton/
COPY --from=scheduler-build /opt /opt

# The images. The scripts come last, so that changing one rebuilds only a small layer.

FROM node AS postgres
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-postgres"]

FROM patroni-packages AS patroni
COPY --from=guard-packages /guard/usr/lib/postgresql/17 /usr/lib/postgresql/17
COPY --chmod=755 share/pgbaton-archive /usr/local/bin/
COPY --from=command-build /opt /opt
COPY --chmod=644 share/grants.sql share/grants-backup.sql share/grants-patroni.sql /opt/pgbaton/
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "patroni"]

FROM pgpool-packages AS pgpool
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-pgpool"]

FROM pgbouncer-packages AS pgbouncer
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-pgbouncer"]

FROM base AS etcd
COPY --from=etcd-programs --chmod=755 /etcd /etcdctl /usr/local/bin/
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-etcd"]

FROM java AS kafka
COPY lab/broker/target/lib /opt/kafka
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-kafka"]

FROM node AS pgbaton
COPY --from=services-build /opt /opt
COPY --chmod=755 k8s/images /usr/local/bin
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "--", "pgbaton-service"]
