package io.pgbaton.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InactiveSideStatusTest {

    private static final String FILE = ClusterFiles.text(2, "pg%d", "host%d", "");

    private final List<String> asked = new ArrayList<>();
    private List<List<@Nullable String>> slots = List.of(slot("4096", "f", "t"));
    private List<@Nullable String> follows = Arrays.asList("orders", "t", null, null);
    private List<List<@Nullable String>> standbys = List.of(Arrays.asList("pg1-18"));
    private List<List<@Nullable String>> changes = List.of();
    private boolean answers = true;

    @Test
    void shouldFindNoBlockersForASideThatKeepsUp() {
        // When
        InactiveSideStatus status = look(order());

        // Then
        assertThat(status)
                .isEqualTo(
                        new InactiveSideStatus(
                                4096L,
                                List.of("pg2-18", "pg1-18"),
                                List.of(),
                                new InactiveSideStatus.Compared(7, 7)));
        assertThat(asked.getFirst()).contains("'^pgbaton_upgrade_[0-9]+$'");
    }

    @Test
    void shouldCheckTheSwitchbackSlotsAfterTheSwitch() {
        // When
        look(order().withSidesSwitched(FILE, Lsn.ZERO, "moved").withState(State.FOLLOWING, null));

        // Then
        assertThat(asked.getFirst()).contains("'^pgbaton_back_[0-9]+$'");
    }

    @Test
    void shouldReportTheBlockers() {
        // Given
        slots = List.of(slot("99999999999", "f", "t"));

        // Then
        assertThat(look(order()).against())
                .containsExactly("the inactive side has to catch up first");

        // Given
        standbys = List.of();

        // Then
        assertThat(look(order()).against()).containsExactly("pg1-18 does not stream from pg2-18");

        // Given
        slots = List.of(slot("4096", "f", "f"));

        // Then
        assertThat(look(order()).against().getFirst())
                .isEqualTo("the changes of database orders are not being replicated at the moment");

        // Given
        slots = List.of(slot("4096", "t", "f"));

        // Then
        assertThat(look(order()).against().getFirst())
                .contains("can no longer catch up", "idle_replication_slot_timeout");

        // Given
        slots = List.of();

        // Then
        assertThat(look(order()).against().getFirst())
                .isEqualTo("no replication slot retains changes for the inactive side");
        assertThat(look(order()).behind()).isNull();
    }

    /** The failing worker keeps restarting, so its slot appears to have a consumer. */
    @Test
    void shouldReportAnApplyErrorUntilReplicationHasPassedIt() {
        // Given
        follows = Arrays.asList("orders", "t", "relation \"fmt\" does not exist", "0/3000");

        // Then
        assertThat(look(order()).against())
                .containsExactly(
                        "pg2-18 cannot apply the changes of database orders: relation \"fmt\" does not exist");

        // Given
        follows = Arrays.asList("orders", "t", "relation \"fmt\" does not exist", "0/2000");

        // Then
        assertThat(look(order()).against()).isEmpty();

        // Given
        follows = Arrays.asList("orders", "f", "could not connect to the publisher", null);

        // Then
        assertThat(look(order()).against().getFirst())
                .endsWith("could not connect to the publisher");
    }

    @Test
    void shouldNameWhatOnlyOneSideHas() {
        // Given
        changes = List.of(Arrays.asList("table public.late", "1"));

        // Then
        assertThat(look(order()).against())
                .singleElement()
                .asString()
                .contains("table public.late in orders");
    }

    /**
     * The slots retain WAL from the first copy on, but have no consumer until the last copy is
     * complete.
     */
    @Test
    void shouldQueryOnlyTheRetainedWalWhileTheOtherSideIsBeingBuilt() {
        // Given
        slots = List.of(slot("4096", "f", "f"));

        // Then
        assertThat(look(order().withState(State.BUILDING, null)))
                .isEqualTo(new InactiveSideStatus(4096L, List.of(), List.of()));
        assertThat(asked).hasSize(1);
    }

    @Test
    void shouldReportThatNoServerResponds() {
        // Given
        answers = false;

        // When
        InactiveSideStatus status = look(order());

        // Then
        assertThat(status.behind()).isNull();
        assertThat(status.against()).containsExactly("pg1 cannot be queried: silence");
    }

    private static List<@Nullable String> slot(String behind, String lost, String active) {
        return Arrays.asList("orders", behind, "12 MB", lost, active, "0/2000", "idle_timeout");
    }

    private InactiveSideStatus look(MajorUpgrade upgrade) {
        String serving = upgrade.moved() ? other() : FILE;
        return InactiveSideStatus.of(
                dialer(),
                ClusterSpecReader.read(serving, "the test"),
                upgrade,
                Duration.ofSeconds(1));
    }

    private static MajorUpgrade order() {
        return MajorUpgrade.request("id", "ann", Instant.EPOCH, 17, 18, other(), "pg2-18", "pg1")
                .withState(State.FOLLOWING, null);
    }

    private static String other() {
        return FILE.replaceAll("name: (pg[0-9])", "name: $1-18");
    }

    private NodeDialer dialer() {
        return (address, login, timeout) -> {
            if (!answers) {
                throw new NodeException(NodeException.Kind.SILENT, null, "silence");
            }
            return new FakeSession() {
                @Override
                public Rows query(String sql, Duration within) {
                    asked.add(sql);
                    if (sql.contains("confirmed_flush_lsn")) {
                        return new Rows(
                                List.of(
                                        "database",
                                        "behind",
                                        "held",
                                        "lost",
                                        "active",
                                        "confirmed",
                                        "invalidation"),
                                slots);
                    }
                    if (sql.startsWith("select application_name")) {
                        return new Rows(List.of("application_name"), standbys);
                    }
                    if (sql.contains("to_regprocedure") || sql.contains("known()")) {
                        return new Rows(List.of("known"), List.of(List.of("t")));
                    }
                    if (sql.contains("compared()")) {
                        return new Rows(List.of("tables", "equal"), List.of(List.of("7", "7")));
                    }
                    if (sql.contains("following()")) {
                        return new Rows(
                                List.of("database", "runs", "words", "until"), List.of(follows));
                    }
                    if (sql.startsWith("show")) {
                        return new Rows(List.of("max_connections"), List.of(List.of("100")));
                    }
                    return new Rows(
                            List.of("name", "sum"),
                            sql.contains("changes") && address.toString().contains("host1")
                                    ? changes
                                    : List.of());
                }
            };
        };
    }
}
