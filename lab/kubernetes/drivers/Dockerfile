# A client for each driver that OperatorDriversTest runs. The base is the image kafka, because it has Java and rarely changes.
# release/images.sh compiles the Go client first.
ARG IMAGE=pgbaton/kafka

FROM ${IMAGE} AS build
USER root
RUN install-packages openjdk-25-jdk-headless
WORKDIR /drivers
COPY . .
RUN javac -Xlint:all -Werror Client.java

FROM ${IMAGE}
USER root
RUN install-packages libpostgresql-jdbc-java python3-psycopg python3-asyncpg node-pg
COPY --from=build /drivers /drivers
RUN node --check /drivers/client.js && chmod -R a+rX /drivers && chmod a+x /drivers/run
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "-g", "--"]
