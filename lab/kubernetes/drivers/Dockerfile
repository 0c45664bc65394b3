# A client for each driver that OperatorDriversTest runs. The base is the image kafka, because it has Java and rarely changes.
ARG IMAGE=pgbaton/kafka

FROM ${IMAGE} AS build
USER root
RUN install-packages openjdk-25-jdk-headless golang-go golang-github-jackc-pgx-v5-dev golang-github-lib-pq-dev
WORKDIR /drivers
COPY . .
ENV GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=/tmp/go CGO_ENABLED=0
RUN test -z "$(gofmt -l client.go)" && go vet client.go && go build client.go && javac -Xlint:all -Werror Client.java

FROM ${IMAGE}
USER root
RUN install-packages libpostgresql-jdbc-java python3-psycopg python3-asyncpg node-pg
COPY --from=build /drivers /drivers
RUN node --check /drivers/client.js && chmod -R a+rX /drivers && chmod a+x /drivers/run
USER 999:999
ENTRYPOINT ["/usr/bin/tini", "-g", "--"]
