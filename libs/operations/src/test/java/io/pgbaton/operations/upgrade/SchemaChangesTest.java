package io.pgbaton.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.operations.upgrade.Difference.Kind;
import io.pgbaton.operations.upgrade.RowComparison.Doubt;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SchemaChangesTest {

    private static final String EARLIER =
            "select name, sum from pgbaton_upgrade.changes() where name <> 'event trigger pgbaton_upgrade'";

    private static final SchemaChanges NONE = changes(Map.of());

    @Test
    void shouldAcceptIdenticalChangesOnBothSides() {
        // Given
        SchemaChanges one = changes(Map.of("role ann", "1", "table public.late", "gone"));

        // Then
        assertThat(NONE.blockingDifferences(NONE)).isEmpty();
        assertThat(one.blockingDifferences(one)).isEmpty();
    }

    @Test
    void shouldNameObjectsThatExistOnOneSideOnlyOrDiffer() {
        // Given
        SchemaChanges one = changes(Map.of("role ann", "1", "role bob", "1"));
        SchemaChanges other = changes(Map.of("role ann", "2", "role bob", "1", "role eve", "1"));

        // Then
        assertThat(one.blockingDifferences(other))
                .containsExactly(
                        new Difference(Kind.CHANGED, "role ann"),
                        new Difference(Kind.CHANGED, "role eve"));
        assertThat(other.blockingDifferences(one)).isEqualTo(one.blockingDifferences(other));
    }

    /** The tables exist on both sides, but their rows would be missing or different. */
    @Test
    void shouldNameTablesThatAreNotReplicatedOrThatOthersHaveWrittenTo() {
        // Given
        SchemaChanges follower =
                new SchemaChanges(
                        Map.of(),
                        List.of("public.late"),
                        List.of("public.bill"),
                        NONE.letIn(),
                        NONE.clients());

        // Then
        assertThat(NONE.blockingDifferences(follower))
                .containsExactly(
                        new Difference(Kind.LEFT_OUT, "rows of public.late"),
                        new Difference(Kind.WRITTEN, "rows of public.bill"));
        assertThat(follower.blockingDifferences(NONE))
                .containsExactly(new Difference(Kind.LEFT_OUT, "rows of public.late"));
    }

    /** Otherwise clients would discover the problem only after the switch. */
    @Test
    void shouldNameWhatPreventsClientsFromConnecting() {
        // Given
        SchemaChanges few = new SchemaChanges(Map.of(), List.of(), List.of(), Set.of(), 99);

        // Then
        assertThat(NONE.blockingDifferences(few))
                .containsExactly(
                        new Difference(Kind.KEPT_OUT, "host all app 10.0.0.0/8"),
                        new Difference(Kind.TOO_SMALL, "max_connections 99 of 100"));
        assertThat(few.blockingDifferences(NONE)).isEmpty();
    }

    /** Each version's catalogs have columns that the other version lacks. */
    @Test
    void shouldCompareTheCatalogColumnsThatBothVersionsHave() throws NodeException {
        // Given
        Side serving = new Side("{pg_class.relname,old}");
        Side follower = new Side("{pg_class.relname,new}");

        // When
        List<Difference> found =
                SchemaChanges.between(List.of("orders", "postgres"), serving, follower);

        // Then
        assertThat(found).isEmpty();
        assertThat(serving.asked)
                .contains(
                        "select name, sum from pgbaton_upgrade.changes('{pg_class.relname,new}')");
        assertThat(follower.asked)
                .contains(
                        "select name, sum from pgbaton_upgrade.changes('{pg_class.relname,old}')");
    }

    @Test
    void shouldNameTheDatabaseOnlyIfItMatters() throws NodeException {
        // Given
        Side changed = new Side("{}");
        changed.name = "role ann";

        // When
        List<Difference> found =
                SchemaChanges.between(List.of("orders", "postgres"), changed, new Side("{}"));

        // Then
        assertThat(found).extracting(Difference::name).contains("role ann", "role ann in orders");
    }

    /** Rows that keep changing are compared after writes have stopped, if that is quick enough. */
    @Test
    void shouldNameTablesThatAreNotKnownToHaveTheSameRows() {
        // Given
        Doubt other = new Doubt("public.bill", true, 9000);
        Doubt moving = new Doubt("public.busy", false, 300);
        Doubt unseen = new Doubt("public.large", false, null);

        // Then
        assertThat(RowComparison.differences(Map.of("orders", List.of(other, moving))))
                .containsExactly(new Difference(Kind.OTHER_ROWS, "rows of public.bill in orders"));
        assertThat(RowComparison.differences(Map.of("orders", List.of(moving, unseen))))
                .containsExactly(new Difference(Kind.UNPROVEN, "rows of public.large in orders"));
        assertThat(
                        RowComparison.differences(
                                Map.of("orders", List.of(moving), "wiki", List.of(moving))))
                .hasSize(2);
    }

    @Test
    void shouldIdentifyTheTablesWhoseDifferencesWereAccepted() {
        // Given
        List<String> agreed =
                List.of("rows of public.bill in orders", "rows of public.post in wiki", "role a");

        // Then
        assertThat(RowComparison.tablesOf("orders", agreed)).containsExactly("public.bill");
        assertThat(RowComparison.tablesOf("shop", agreed)).isEmpty();
        assertThat(
                        RowComparison.tablesOf(
                                "postgres", List.of("rows of public.t", "table public.t")))
                .containsExactly("public.t");
    }

    /** This release can finish an upgrade that an earlier release of pgbaton started. */
    @Test
    void shouldCompareLikeAnEarlierReleaseIfThatRecordedTheBaseline() throws NodeException {
        // Given
        Side serving = new Side("{}");
        Side follower = new Side(null);

        // When
        SchemaChanges.between(List.of("orders"), serving, follower);

        // Then
        assertThat(serving.asked).contains(EARLIER);
        assertThat(follower.asked).contains(EARLIER);
    }

    @Test
    void shouldExplainWhatToRunIfTheFunctionsAreFromAnEarlierRelease() {
        // Given
        Side earlier = new Side("{}");
        earlier.present = "f";

        // Then
        assertThatThrownBy(() -> SchemaChanges.between(List.of("orders"), new Side("{}"), earlier))
                .hasMessageContaining("pgbaton major-upgrade grants | psql");
    }

    /** A fake primary that records queries and returns canned answers. */
    private static final class Side implements SchemaChanges.Question {

        private final List<String> asked = new ArrayList<>();
        private final @Nullable String known;
        private String present = "t";
        private @Nullable String name;

        Side(@Nullable String known) {
            this.known = known;
        }

        @Override
        public Rows ask(String database, String sql) {
            asked.add(sql);
            if (sql.contains("to_regprocedure")) {
                return row(present);
            }
            if (sql.contains("known()")) {
                return row(known);
            }
            if (sql.startsWith("show")) {
                return row("100");
            }
            return name == null || !sql.contains("changes")
                    ? new Rows(List.of("name"), List.of())
                    : row(name, "1");
        }

        private static Rows row(@Nullable String... values) {
            return new Rows(List.of("name", "sum"), List.of(Arrays.asList(values)));
        }
    }

    private static SchemaChanges changes(Map<String, String> sums) {
        return new SchemaChanges(
                sums, List.of(), List.of(), Set.of("host all app 10.0.0.0/8"), 100);
    }
}
