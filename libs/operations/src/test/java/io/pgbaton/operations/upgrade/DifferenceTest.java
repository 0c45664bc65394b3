package io.pgbaton.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operations.upgrade.Difference.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DifferenceTest {

    @Test
    void shouldReportNothingOnceAllDifferencesAreAccepted() {
        // Given
        List<Difference> found =
                List.of(
                        new Difference(Kind.CHANGED, "role ann"),
                        new Difference(Kind.WRITTEN, "rows of public.bill in orders"));

        // Then
        assertThat(Difference.describeUnaccepted(List.of(), List.of(), "switchover")).isEmpty();
        assertThat(
                        Difference.describeUnaccepted(
                                found,
                                List.of("role ann", "rows of public.bill in orders"),
                                "switchover"))
                .isEmpty();
    }

    @Test
    void shouldListUnacceptedDifferencesAndHowToAcceptThem() {
        // Given
        List<Difference> found =
                List.of(
                        new Difference(Kind.CHANGED, "role ann"),
                        new Difference(Kind.CHANGED, "view public.totals in orders"));

        // Then
        assertThat(Difference.describeUnaccepted(found, List.of("role ann"), "switchback"))
                .hasValueSatisfying(why ->
                        assertThat(why)
                                .contains(
                                        "not replicated, and were made on only one side: view public.totals in orders;",
                                        "make them on the other side")
                                .endsWith(
                                        "pgbaton major-upgrade switchback --agree 'view public.totals in orders'"));
    }

    @Test
    void shouldListTablesFirstAndTruncateALongList() {
        // Given
        List<Difference> many = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            many.add(new Difference(Kind.CHANGED, "function public.f" + i + "()"));
        }
        many.add(new Difference(Kind.CHANGED, "table public.late"));

        // Then
        assertThat(Difference.describeUnaccepted(many, List.of(), "switchover"))
                .hasValueSatisfying(why ->
                        assertThat(why)
                                .contains(": table public.late, function ", " and 11 more;"));
    }
}
