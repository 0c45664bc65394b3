package io.pgbaton.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A Prometheus server in the test cluster. The Prometheus Operator is not installed, so this class
 * turns the chart's PodMonitor into a list of targets.
 */
final class TestPrometheus {

    private static final Kubectl KUBECTL = new Kubectl("monitoring");
    private static final Path DIRECTORY = Path.of("target/prometheus").toAbsolutePath();

    private TestPrometheus() {}

    static void start() throws IOException {
        Files.createDirectories(DIRECTORY);
        for (String program : List.of("prometheus", "promtool")) {
            Files.copy(
                    Path.of("/usr/bin", program),
                    DIRECTORY.resolve(program),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        Files.writeString(
                DIRECTORY.resolve("prometheus.yml"),
                Json.write(
                        Map.of(
                                "scrape_configs",
                                List.of(
                                        Map.of(
                                                "job_name",
                                                "postgres",
                                                "scrape_interval",
                                                "10s",
                                                "static_configs",
                                                targets())))));
        KUBECTL.run("create", "namespace", KUBECTL.namespace());
        KUBECTL.run("wait", "--for=create", "serviceaccount/default", Kubectl.TIMEOUT);
        KUBECTL.apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: { name: prometheus }
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: prometheus
                      image: %s
                      command: [/files/prometheus, --config.file=/files/prometheus.yml, --storage.tsdb.path=/tmp/data]
                      resources: { requests: { cpu: 100m } }
                      volumeMounts: [{ name: files, mountPath: /files, readOnly: true }]
                  volumes: [{ name: files, hostPath: { path: "%s" } }]
                """
                        .formatted(System.getenv("PGBATON_TEST_IMAGE"), DIRECTORY));
    }

    /** Returns the value of an expression that has one result, or an empty string. */
    static String query(String expression) {
        return KUBECTL.run(
                        "exec",
                        "prometheus",
                        "--",
                        "/files/promtool",
                        "query",
                        "instant",
                        "http://127.0.0.1:9090",
                        expression)
                .replaceAll("(?s).*=> (\\S+) @.*|\\s+", "$1");
    }

    static void stop() {
        KUBECTL.run("delete", "namespace", KUBECTL.namespace(), Kubectl.TIMEOUT);
    }

    private static List<Map<String, Object>> targets() throws IOException {
        JsonNode monitor =
                new YAMLMapper()
                        .readerFor(JsonNode.class)
                        .<JsonNode>readValues(
                                Commands.run(
                                        "helm",
                                        "template",
                                        "../k8s/chart",
                                        "--set=monitoring.podMonitor=true",
                                        "--show-only=templates/monitoring.yaml"))
                        .readAll()
                        .getLast()
                        .path("spec");
        String selector =
                monitor.at("/selector/matchLabels")
                        .propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue().asText())
                        .collect(Collectors.joining(","));
        List<Map<String, Object>> targets = new ArrayList<>();
        for (JsonNode pod :
                Json.mapper()
                        .readTree(
                                KUBECTL.run(
                                        "get",
                                        "pods",
                                        "--all-namespaces",
                                        "--selector=" + selector,
                                        "--output=json"))
                        .path("items")) {
            for (JsonNode port : pod.path("spec").findParents("containerPort")) {
                if (port.path("name").equals(monitor.at("/podMetricsEndpoints/0/port"))) {
                    targets.add(
                            Map.of(
                                    "targets",
                                            List.of(
                                                    pod.at("/status/podIP").asText()
                                                            + ":"
                                                            + port.path("containerPort")),
                                    "labels",
                                            Map.of(
                                                    "cluster",
                                                    pod.at("/metadata/labels/pgbaton.io~1cluster")
                                                            .asText())));
                }
            }
        }
        return targets;
    }
}
