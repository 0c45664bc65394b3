# Extends the image postgres with pgvector, and with WAL-G if this directory has an executable named wal-g. See docs/install/images.md.
ARG IMAGE=pgbaton/postgres
FROM ${IMAGE}
USER root
RUN install-packages postgresql-17-pgvector
COPY --chmod=755 . /usr/local/bin/
USER 999:999
