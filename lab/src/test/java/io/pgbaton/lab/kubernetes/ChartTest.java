package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Helm chart without a Kubernetes cluster. */
@Tag("slow")
class ChartTest {

    private static final String CHART = "../k8s/chart";

    private static final String ALL_OPTIONS =
            "--set=nodeSelector.pool=system,tolerations[0].key=system,priorityClassName=high,images.pullSecrets[0]=login,etcd.storageClassName=fast"
                    + ",monitor.env.PGBATON_PROBE_TIMEOUT=2s,coordinator.env.PGBATON_FLEET_MOST=5,monitoring.podMonitor=true,monitoring.rules=true"
                    + ",networkPolicies.enabled=true,networkPolicies.gatewayFrom[0].ipBlock.cidr=10.0.0.0/8,networkPolicies.metricsFrom[0].ipBlock.cidr=10.0.0.0/8"
                    + ",kafka.bootstrapServers=broker:9093,kafka.settingsSecret=settings,kafka.filesSecret=files";

    @BeforeAll
    static void requireHelm() {
        assumeTrue(Files.exists(Path.of("/usr/bin/helm")), "helm is not installed");
    }

    @Test
    void shouldPassLintWithAndWithoutOptions() {
        assertThat(Commands.run("helm", "lint", "--strict", CHART)).contains("0 chart(s) failed");
        assertThat(Commands.run("helm", "lint", "--strict", CHART, ALL_OPTIONS))
                .contains("0 chart(s) failed");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd.members=2, members",
        "gateway.replicsa=1, replicsa",
        "monitor.resources.limits.memory=1GB, memory",
        "images.pullPolicy=always, pullPolicy"
    })
    void shouldRejectAnInvalidValue(String value, String named) {
        assertThatThrownBy(() -> Commands.run("helm", "template", CHART, "--set=" + value))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        failure -> assertThat(failure.advice()).contains("schema", named));
    }

    @ParameterizedTest
    @CsvSource({
        "images.tag=test, Never, amd64",
        "images.prefix=registry.example.com/pgbaton, IfNotPresent, amd64",
        "'images.pullPolicy=Always,images.architecture=', Always, ''",
        "nodeSelector.kubernetes\\.io/arch=arm64, Never, arm64"
    })
    void shouldPullNothingFromDockerHubAndSelectTheImagesArchitecture(
            String values, String policy, String architecture) throws IOException {
        assertThat(render("--set=" + values))
                .filteredOn(object -> object.path("spec").has("template"))
                .map(object -> object.at("/spec/template/spec"))
                .map(pod ->
                        pod.at("/containers/0/imagePullPolicy").asText()
                                + " "
                                + pod.path("nodeSelector").path("kubernetes.io/arch").asText())
                .containsOnly(policy + " " + architecture);
    }

    @Test
    void shouldOnlyPreferSeparateHostsForEtcd() throws IOException {
        assertThat(render())
                .filteredOn(object ->
                        kind(object).equals("StatefulSet")
                                && object.at("/metadata/name").asText().equals("etcd"))
                .singleElement()
                .extracting(object -> object.at("/spec/template/spec").toString())
                .asString()
                .contains("podAntiAffinity")
                .doesNotContain("DoNotSchedule");
    }

    @Test
    void shouldRenderTheSameEveryTime() throws IOException {
        assertThat(render()).isEqualTo(render()).noneMatch(object -> kind(object).equals("Secret"));
    }

    /** A connection that kube-proxy has rejected once would make Kafka's client spin. */
    @Test
    void shouldConnectToTheBrokerThroughAHeadlessService() throws IOException {
        // Given
        List<JsonNode> objects = render();

        // When
        List<String> headless =
                objects.stream()
                        .filter(object -> object.at("/spec/clusterIP").asText().equals("None"))
                        .map(service -> service.at("/metadata/name").asText() + ":9092")
                        .toList();

        // Then
        assertThat(objects)
                .flatMap(object -> object.findParents("value"))
                .filteredOn(one -> one.path("name").asText().matches("KAFKA_(ADVERT|BOOTSTRAP).*"))
                .extracting(one -> one.path("value").asText())
                .isNotEmpty()
                .isSubsetOf(headless);
    }

    @Test
    void shouldApplyTheOptionsToEveryPod() throws IOException {
        // When
        List<JsonNode> objects = render(ALL_OPTIONS);

        // Then
        assertThat(objects)
                .filteredOn(object -> object.path("spec").has("template"))
                .hasSize(7)
                .allSatisfy(object -> {
                    JsonNode pod = object.at("/spec/template/spec");
                    assertThat(
                                    List.of(
                                            pod.at("/nodeSelector/pool"),
                                            pod.at("/tolerations/0/key"),
                                            pod.at("/priorityClassName"),
                                            pod.at("/imagePullSecrets/0/name")))
                            .extracting(JsonNode::asText)
                            .containsExactly("system", "system", "high", "login");
                });
        assertThat(objects.toString())
                .contains("broker:9093", "PGBATON_PROBE_TIMEOUT", "PodMonitor")
                .doesNotContain("kafka:9092", "kafka-broker", "KAFKA_SSL");
    }

    @ParameterizedTest
    @CsvSource({"etcd, 1", "coordinator, 1", "monitor, 3", "gateway, 1", "operator, 1", "kafka, 1"})
    void shouldSetACpuRequestAndKeepTheMemoryLimit(String section, int workloads)
            throws IOException {
        assertThat(render("--set=" + section + ".resources.requests.cpu=2"))
                .map(object -> object.at("/spec/template/spec/containers/0/resources"))
                .filteredOn(resources -> resources.at("/requests/cpu").asText().equals("2"))
                .hasSize(workloads)
                .allMatch(resources -> resources.path("limits").has("memory"));
    }

    @Test
    void shouldAcceptTheManualsValuesForProduction(@TempDir Path directory) throws IOException {
        // Given
        String page = Files.readString(Path.of("../docs/install/kubernetes.md"));
        Path values = directory.resolve("values.yaml");
        Files.writeString(values, page.split("```yml", 3)[1].split("```", 2)[0]);

        // When, Then
        assertThat(render("--values=" + values))
                .map(ChartTest::kind)
                .contains("NetworkPolicy", "PodMonitor", "PrometheusRule");
    }

    /** Helm can read only files inside the chart, so it has a copy. */
    @Test
    void shouldHaveTheProjectsAlertRules() throws IOException {
        assertThat(render(ALL_OPTIONS))
                .filteredOn(object -> kind(object).equals("PrometheusRule"))
                .singleElement()
                .extracting(rules -> rules.get("spec"))
                .as("copy monitoring/pgbaton.rules.yml to k8s/chart/files")
                .isEqualTo(
                        new YAMLMapper()
                                .readTree(Path.of("../monitoring/pgbaton.rules.yml").toFile()));
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    private static List<JsonNode> render(String... options) throws IOException {
        String text =
                Commands.run(
                        Stream.concat(
                                        Stream.of(
                                                "helm",
                                                "template",
                                                "pgbaton",
                                                CHART,
                                                "--kube-version=1.34.0"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        return new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
    }
}
