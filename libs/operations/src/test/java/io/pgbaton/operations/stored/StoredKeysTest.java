package io.pgbaton.operations.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.SpecValues;
import io.pgbaton.cluster.store.StoredSamples;
import io.pgbaton.cluster.store.StoredSamples.Sample;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.receivers.ReceiverKeys;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.StatusReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that this version reads everything that released versions have stored in etcd. */
class StoredKeysTest {

    /** The {@link KeyKind#name names} of the kinds of key that no released version has stored. */
    private static final Set<String> UNRELEASED = Set.of();

    /** How a value may change when it is read and written again. */
    private static final Set<String> CONVERSIONS =
            Set.of(
                    "/phase: \"PAUSING\" -> \"PREPARING\"",
                    "/phase: \"CHOSEN\" -> \"PROMOTING\"",
                    "/phase: \"ARMED\" -> \"PROMOTING\"",
                    "/phase: \"REPOINTING\" -> \"SEALING\"",
                    "/incremental: absent -> false",
                    "/agreed: absent -> []",
                    "/stops/inPlace: absent -> false",
                    "/losses/noSuccessor: absent -> true",
                    "/losses/then: \"nobody takes over: pg3 is down\" -> \"no standby can be promoted: pg3 is down\"");

    /** The time of the samples. */
    private static final Instant NOW = Instant.parse("2026-11-21T09:30:01Z");

    /** Returns the keys, except for queued events, which the coordinator's tests read. */
    static List<Sample> keys() {
        return StoredSamples.in("etcd").stream()
                .filter(sample -> !sample.name().startsWith(EventQueue.ROOT))
                .toList();
    }

    static List<Sample> clusterFiles() {
        return StoredSamples.in("cluster-files");
    }

    static List<String> releases() {
        return StoredSamples.RELEASES.stream().skip(1).toList();
    }

    @ParameterizedTest
    @MethodSource("keys")
    void shouldKeepEveryFieldOfAValue(Sample sample) {
        // Given
        List<KeyKind> kinds =
                KeyKind.ALL.stream().filter(kind -> kind.matches(sample.name())).toList();
        assertThat(kinds).as("the readers of %s", sample).hasSize(1);

        // When
        String written = Json.write(Json.read(sample.json(), kinds.getFirst().key().type()));

        // Then
        assertThat(sample.differences(written)).as("%s", sample).isSubsetOf(CONVERSIONS);
    }

    @Test
    void shouldHaveASampleOfEveryReleasedKindOfKey() {
        // Given
        List<String> paths = keys().stream().map(Sample::name).toList();

        // When
        Stream<KeyKind> missing =
                KeyKind.ALL.stream().filter(kind -> paths.stream().noneMatch(kind::matches));

        // Then
        assertThat(missing.map(KeyKind::name).distinct())
                .as("the kinds of key without a sample; add a new one to UNRELEASED")
                .containsExactlyInAnyOrderElementsOf(UNRELEASED);
    }

    @Test
    void shouldKnowEveryClassThatCreatesKeys() throws IOException {
        // Given
        List<String> known =
                new ArrayList<>(List.of("PlacementForecast", "PodReport", "EventQueue"));
        KeyKind.FACTORIES.forEach(factory -> known.add(factory.getSimpleName()));
        // These copy or delete arbitrary keys, or write those of Patroni.
        known.addAll(List.of("KeysRestoreCommand", "ClusterKeys", "PatroniKeys"));

        // When
        List<String> found = new ArrayList<>();
        for (Path source : mainSources()) {
            if (Files.readString(source).contains("new Key<")) {
                found.add(String.valueOf(source.getFileName()).replace(".java", ""));
            }
        }

        // Then
        assertThat(found)
                .as("add a new class to KeyKind.FACTORIES")
                .contains("Key")
                .isSubsetOf(known);
    }

    @ParameterizedTest
    @MethodSource("clusterFiles")
    void shouldFindTheSameValuesInAClusterFile(Sample expected) {
        // Given
        MemoryStore etcd = StoredSamples.etcdOf(expected.release());

        // When
        ClusterSpec spec = DeclaredFile.of(etcd, expected.name()).read().orElseThrow();

        // Then: only the defaults of new keys are added, and three defaults have changed.
        assertThat(expected.differences(SpecValues.of(spec).toString()))
                .allMatch(difference ->
                        difference.contains(": absent -> ")
                                || difference.equals("/failover/blockAfter: \"15m\" -> absent")
                                || difference.equals("/rejoin/reclone: \"ask\" -> absent")
                                || difference.endsWith(
                                        "/encryption/mode: \"allow\" -> \"prefer\""));
    }

    /** Version 0.1.0 replaced {@code spec}, and left a later version's {@code file} in place. */
    @Test
    void shouldPreferASpecThatIsNewerThanTheFile() {
        // Given
        MemoryStore etcd = StoredSamples.etcdOf("0.7.0");
        etcd.put(Key.spec("full"), read("0.1.0", Key.spec("full")));

        // When
        ClusterSpec spec = DeclaredFile.of(etcd, "full").read().orElseThrow();

        // Then
        assertThat(spec)
                .isEqualTo(
                        DeclaredFile.of(StoredSamples.etcdOf("0.1.0"), "full")
                                .read()
                                .orElseThrow());
    }

    /** The feed only logs a value that it cannot parse, so each part of the view is checked. */
    @ParameterizedTest
    @MethodSource("releases")
    void shouldLoadAWholeCluster(String release) {
        // Given
        MemoryStore etcd = StoredSamples.etcdOf(release);

        // When
        ClusterStatus status = new StatusReader(_ -> Map.of(), NOW).read(etcd, "orders");
        ClusterView view;
        try (ClusterFeed feed = new ClusterFeed(etcd, _ -> {})) {
            feed.start();
            await().until(() -> feed.loaded() && feed.view("orders").isPresent());
            view = feed.view("orders").orElseThrow();
            assertThat(feed.views().values()).allMatch(cluster -> cluster.specError() == null);
            assertThat(feed.view("sites").map(ClusterView::siteTake))
                    .isEqualTo(etcd.get(Key.siteTake("sites")));
        }

        // Then
        assertThat(view)
                .hasNoNullFieldsOrPropertiesExcept(
                        "specError", "restoration", "majorUpgrade", "siteTake", "servers");
        assertThat(view.restoration()).isEqualTo(etcd.get(Key.restoration("orders")).orElse(null));
        assertThat(view.majorUpgrade())
                .isEqualTo(etcd.get(Key.majorUpgrade("orders")).orElse(null));
        assertThat(view.servers() != null)
                .isEqualTo(etcd.get(Key.identities("orders")).isPresent());
        assertThat(status.notes()).isEmpty();
        assertThat(status.topology()).extracting("primary").isEqualTo("pg2");
        assertThat(status.nodes()).hasSize(3);
        assertThat(status.rejoins()).hasSize(2);
        assertThat(status.pools()).hasSize(1);
        assertThat(status.alerts()).hasSameSizeAs(etcd.list(Key.alertsPrefix("orders")).entries());
    }

    /** These readers skip the keys that they cannot parse. */
    @ParameterizedTest
    @ValueSource(strings = {"0.5.0", "0.6.0", "0.7.0"})
    void shouldListAuditEntriesTokensAndPodReports(String release) {
        // Given
        MemoryStore etcd = StoredSamples.etcdOf(release);

        // When
        List<OperationRecord> audit = new AuditLog(etcd, "orders").list(Instant.EPOCH, 100);

        // Then
        assertThat(audit)
                .hasSize(7)
                .allMatch(entry -> OperationType.labeled(entry.type()).isPresent());
        assertThat(new ApiTokens(etcd).list()).hasSize(3);
        assertThat(new ApiTokens(etcd).verify("pgbaton_operator", NOW).map(ApiToken::role))
                .contains(AccessRole.OPERATOR);
        assertThat(PodReport.readAll(etcd, "orders")).containsOnlyKeys(PodReport.IMPORT);
    }

    @Test
    void shouldParseEveryReceiver() {
        // When
        Stream<ReceiverSpec> receivers =
                Stream.of("rotated", "ops", "slack", "pagerduty", "alertmanager")
                        .map(name ->
                                ReceiverSpecReader.readStored(
                                        read("0.7.0", ReceiverKeys.declared(name)).yaml()));

        // Then
        assertThat(
                        receivers.map(spec ->
                                "%s %s %s %s %s"
                                        .formatted(
                                                spec.format(),
                                                spec.urlFile(),
                                                spec.secretFile(),
                                                spec.oldSecretFile(),
                                                spec.clusters())))
                .containsExactly(
                        "CLOUDEVENTS /u /s /o []",
                        "CLOUDEVENTS /u /s null [orders]",
                        "SLACK /u null null []",
                        "PAGERDUTY null /s null []",
                        "ALERTMANAGER /u null null []");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.7.0"})
    void shouldRecognizeAForecastWithoutASuccessor(String release) {
        // When
        FailureForecast forecast = read(release, Key.forecast("orders"));

        // Then
        assertThat(forecast.losses())
                .extracting(FailureForecast.Loss::noSuccessor)
                .containsExactly(true, false);
        assertThat(forecast.describe())
                .containsExactly("If pg2 is lost, no standby can be promoted: pg3 is down.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.7.0"})
    void shouldRecognizeTheStatesOfAMajorUpgradeByTheirText(String release) {
        // When
        Stream<UpgradeProgress> nodes =
                Stream.of("new1", "new2").map(node -> read(release, Key.upgraded("orders", node)));

        // Then
        assertThat(nodes.map(UpgradeProgress::stuck)).containsExactly(true, false);
        assertThat(read(release, Key.majorUpgrade("orders")).retriedFailure())
                .contains("retrying after an error: new1 is down");
        assertThat(read(release, Key.majorUpgrade("building")).retriedFailure()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.7.0"})
    void shouldRecognizeTheStatesOfASitesNodesByTheirText(String release) {
        // When
        SiteReport report = read(release, Key.siteReport("sites"));

        // Then
        assertThat(report.nodes())
                .extracting(SiteReport.NodeLine::stateText)
                .containsExactly(
                        "writable",
                        "not writable",
                        "not responding",
                        "replicating",
                        "not replicating",
                        "down");
        assertThat(report.nodes())
                .filteredOn(line -> report.writable(line.node(), NOW))
                .extracting(SiteReport.NodeLine::node)
                .containsExactly("pg1");
    }

    @Test
    void shouldFindTheManualPageOfAnAlertByItsFormerName() {
        // When
        FiringAlert decider = read("0.2.0", Key.alert("orders", "no-decider", "orders"));
        FiringAlert backup = read("0.2.0", Key.alert("orders", "backup-failed", "orders"));

        // Then
        assertThat(AlertKind.Page.locate(decider.runbook()))
                .isEqualTo("reference/alerts.md#no-decider");
        assertThat(AlertKind.Page.locate(backup.runbook()))
                .isEqualTo("operate/backups.md#backup-failed");
        assertThat(List.of(decider, backup))
                .filteredOn(AlertKind.Page.BACKUPS::describes)
                .containsExactly(backup);
    }

    @Test
    void shouldTakeTheTargetOfAnOldRestoreFromItsTime() {
        // When
        var old = read("0.3.0", Key.restoration("orders")).recoveryTarget();

        // Then
        assertThat(old).isEqualTo(read("0.7.0", Key.restoration("orders")).target());
        assertThat(read("0.3.0", Key.restoration("running")).recoveryTarget().latest()).isTrue();
    }

    private static <T> T read(String release, Key<T> key) {
        return StoredSamples.etcdOf(release).get(key).orElseThrow().value();
    }

    /** Returns the main sources of all modules except the lab. */
    private static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String parent : List.of("..", "../..")) {
            try (Stream<Path> modules = Files.list(Path.of(parent))) {
                for (Path module : modules.filter(path -> !path.endsWith("lab")).toList()) {
                    Path main = module.resolve("src/main/java");
                    if (Files.isDirectory(main)) {
                        try (Stream<Path> files = Files.walk(main)) {
                            files.filter(Files::isRegularFile).forEach(sources::add);
                        }
                    }
                }
            }
        }
        return sources;
    }
}
