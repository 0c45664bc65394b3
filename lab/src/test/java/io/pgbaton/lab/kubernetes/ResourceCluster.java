package io.pgbaton.lab.kubernetes;

import static org.awaitility.pollinterval.IterativePollInterval.iterative;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.lab.host.LabFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A cluster that a BatonCluster resource declares, as its user sees it. */
record ResourceCluster(Kubectl kubectl, String name) {

    static ResourceCluster of(String namespace, String name) {
        return new ResourceCluster(new Kubectl(namespace), name);
    }

    static void createNamespaces(String... names) {
        Stream.of(names).map(Kubectl::new).forEach(ChartRelease::createNamespace);
    }

    static void deleteNamespaces(String... names) {
        Stream.of(names).map(Kubectl::new).forEach(ChartRelease::deleteNamespace);
    }

    /**
     * Waits for a change that can take minutes. Polls less and less often, to leave the CPU to the
     * clusters.
     */
    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(
                        iterative(
                                last -> Duration.ofMillis(Math.min(3000, last.toMillis() * 3 / 2)),
                                Duration.ofMillis(200)))
                .atMost(Kubectl.WAIT_TIMEOUT)
                .ignoreException(LabFailure.class)
                .until(condition);
    }

    /** Applies a manifest in the cluster's namespace. */
    void apply(String manifest) {
        kubectl.apply(manifest);
    }

    /** Creates a small cluster with one pool, and with these further fields of the spec. */
    void create(String... fields) {
        apply(
                """
                apiVersion: pgbaton.io/v1alpha1
                kind: BatonCluster
                metadata: { name: %s }
                spec: { pools: 1, storage: { size: 1Gi }, resources: { cpu: 100m }, %s }
                """
                        .formatted(name, String.join(", ", fields)));
    }

    /**
     * Powers off the primary's host, and returns its name once another node is the primary and the
     * other hosts' clients write.
     */
    String losePrimarysHost(Clients clients) {
        Kubectl.Pod old = kubectl.pods(selector() + ",pgbaton.io/role=primary").getFirst();
        List<Kubectl.Pod> survivors = clients.podsOutside(old.node());
        Instant began = Instant.now();
        Hosts.kube("kill", old.node());
        Kubectl.await(
                "a new primary",
                () ->
                        kubectl.pods(selector() + ",pgbaton.io/role=primary").stream()
                                .anyMatch(pod -> !pod.name().equals(old.name())));
        clients.awaitWrites(survivors);
        System.out.printf(
                "power loss of %s: clients on the other hosts waited at most %s (target: 12 s)%n",
                old.node(),
                NodeFailure.seconds(Clients.longestGap(clients.writes(survivors), began)));
        return old.node();
    }

    /** Changes fields of the spec, given as YAML. */
    void edit(String fields) {
        kubectl.run(
                "patch", "batoncluster", name, "--type=merge", "--patch=spec: { " + fields + " }");
    }

    /** Deletes the resource, and waits until its pods are gone. */
    void delete() {
        String selector = selector();
        kubectl.run("delete", "batoncluster", name, Kubectl.TIMEOUT);
        await("the pods of " + name + " to stop", () -> kubectl.list("pods", selector).isEmpty());
    }

    String selector() {
        return "app.kubernetes.io/instance=" + name;
    }

    JsonNode status() {
        JsonNode resource =
                kubectl.list("batonclusters", "").stream()
                        .filter(one -> one.at("/metadata/name").asText().equals(name))
                        .findAny()
                        .orElseThrow();
        return resource.at("/status/observedGeneration").equals(resource.at("/metadata/generation"))
                ? resource.path("status")
                : MissingNode.getInstance();
    }

    /** Returns the cluster's name in etcd. */
    String id() {
        return status().path("clusterName").asText();
    }

    String primary() {
        return status().path("primary").asText();
    }

    /** Returns a condition for the current spec as "status reason: message", or an empty string. */
    String condition(String type) {
        return describe(status(), type);
    }

    private static String describe(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type))
                .map(one ->
                        one.path("status").asText()
                                + " "
                                + one.path("reason").asText()
                                + ": "
                                + one.path("message").asText())
                .findAny()
                .orElse("");
    }

    void awaitCondition(String type, String start) {
        await(
                "the condition %s of %s to be %s".formatted(type, name, start),
                () -> condition(type).startsWith(start));
    }

    /**
     * Waits until the current spec is applied, no change is in progress, and the cluster is
     * healthy.
     */
    void awaitSettled() {
        await(
                name + " to be healthy",
                () -> {
                    JsonNode status = status();
                    return status.path("summary").asText().equals("Healthy")
                            // Four nodes on three hosts share one.
                            && describe(status, "FailoverPossible")
                                    .matches("(?s)(True|False Shared).*");
                });
    }

    /**
     * Ends the hold after a failover, which a slow test machine can also cause by itself, and waits
     * until the cluster is healthy.
     */
    void awaitRecovered() {
        await(
                name + " to recover",
                () -> {
                    if (condition("Healthy").contains("on hold")) {
                        ChartRelease.pgbaton("--cluster", id(), "release", "--ack");
                    }
                    return status().path("summary").asText().equals("Healthy");
                });
        awaitSettled();
    }

    /** Returns one value of a Secret of the cluster, such as {@code app}. */
    String secret(String suffix, String key) {
        String encoded =
                kubectl.run(
                        "get",
                        "secret",
                        name + "-" + suffix,
                        "--output=go-template={{index .data \"" + key + "\"}}");
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** Runs SQL through the pool, with the URI from the application's Secret. */
    List<String> sql(String statement) {
        return psql(primary(), secret("app", "uri"), statement);
    }

    /** Runs SQL with this connection string in a node's pod. */
    List<String> psql(String node, String connection, String statement) {
        return kubectl.run(
                        "exec",
                        node,
                        "--container=postgres",
                        "--",
                        "psql",
                        "--no-align",
                        "--tuples-only",
                        "--quiet",
                        "--dbname=" + connection,
                        "--command=" + statement)
                .lines()
                .toList();
    }

    /** Returns the running PgBouncer's settings as {@code name|value}. */
    List<String> poolSettings() {
        return psql(
                        primary(),
                        "host="
                                + name
                                + "-rw port=6432 dbname=pgbouncer user=pgbaton_pool password="
                                + secret("passwords", "pgbaton_pool"),
                        "show config")
                .stream()
                .map(row -> row.replaceFirst("^([^|]*\\|[^|]*).*", "$1"))
                .toList();
    }

    void awaitPoolSetting(String setting) {
        await(setting, () -> poolSettings().contains(setting));
    }

    /** Returns the UID of each of the cluster's pods. */
    Map<String, String> podUids() {
        return kubectl.list("pods", selector()).stream()
                .collect(
                        Collectors.toMap(
                                pod -> pod.at("/metadata/name").asText(),
                                pod -> pod.at("/metadata/uid").asText()));
    }

    /** Returns the PostgreSQL node on a Kubernetes node. */
    String nodeOn(String host) {
        return kubectl.pods(selector() + ",app.kubernetes.io/name=postgres").stream()
                .filter(pod -> pod.node().equals(host))
                .findAny()
                .orElseThrow()
                .name();
    }

    /** Waits until a gateway has received an event of this cluster from Kafka. */
    void awaitEvent(String type) {
        await(
                "the event " + type,
                () ->
                        ChartRelease.pgbaton(
                                        "--gateway=https://gateway:8080",
                                        "--cluster",
                                        id(),
                                        "--json",
                                        "events",
                                        "--since",
                                        "1h")
                                .contains(type));
    }

    void switchOverTo(String node) {
        if (!primary().equals(node)) {
            ChartRelease.pgbaton("--cluster", id(), "switchover", "--to", node);
            await(node + " to be reported as the primary", () -> primary().equals(node));
            awaitSettled();
        }
    }

    /** Stops the primary's server as in a crash, and waits until another node has replaced it. */
    void crashPrimary() {
        String old = primary();
        kubectl.run(
                "exec",
                old,
                "--container=postgres",
                "--",
                "sh",
                "-c",
                "kill -QUIT $(head -n 1 /var/lib/postgresql/data/postmaster.pid)");
        await("a new primary", () -> !List.of(old, "").contains(primary()));
    }

    int timeline() {
        return Integer.parseInt(
                psql(
                                primary(),
                                "postgres",
                                "select timeline_id from pg_split_walfile_name(pg_walfile_name(pg_current_wal_lsn()))")
                        .getFirst());
    }
}
