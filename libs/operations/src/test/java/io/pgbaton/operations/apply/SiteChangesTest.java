package io.pgbaton.operations.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.SiteText;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests applying cluster files with two sites to a cluster that is already adopted. */
class SiteChangesTest {
    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final String ONE = ClusterFiles.text(3, "pg%d", "10.0.0.%d", "");
    private static final String TWO = ClusterFiles.twoSitesText("");

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldAddASiteAndRecordWhichSiteIsLocal() {
        // Given
        adopted(ONE, 7, "pg2", "pg3");
        ((Admitted) check(TWO, "a")).store(Requester.selfDeclared("ann", null), NOON);

        // When
        Checked again = ClusterFile.read(TWO, "a test").check(store, null);

        // Then
        assertThat(again)
                .isInstanceOfSatisfying(
                        Admitted.class, file -> assertThat(file.stillApplies()).isTrue());
    }

    @Test
    void shouldAskWhichSiteThisIs() {
        assertThat(refusalMessage(ClusterFile.read(TWO, "a test").check(store, null)))
                .contains("--site a or --site b");
        assertThat(refusalMessage(check(ONE, "a"))).contains("has no spec.sites");
    }

    @Test
    void I15_shouldRefuseASiteThatDoesNotOwnItsCurrentEpochOrNodes() {
        // Given
        adopted(ONE, 1003, "pg2", "pg3");

        // When, Then
        assertThat(refusalMessage(check(TWO, "a"))).contains("swap sites.first and sites.second");
        assertThat(refusalMessage(check(TWO, "b"))).contains("use --site a");
        assertThat(check(TWO.replace("first: a, second: b", "first: b, second: a"), "a"))
                .isInstanceOf(Admitted.class);
    }

    @Test
    void I3_shouldRefuseToMoveAVoterToTheOtherSite() {
        // Given
        adopted(ClusterFiles.text(5, "pg%d", "10.0.0.%d", ""), 2, "pg2", "pg4");

        // When, Then
        assertThat(refusalMessage(check(TWO, "a"))).contains("pg4 is a voter at this site");
    }

    @Test
    void I15_shouldRefuseChangesThatLetTwoDecidersManageTheSameNodes() {
        // Given
        adopted(SiteText.forSite(TWO, "b"), 2, "pg2", "pg3");

        // When, Then
        assertThat(refusalMessage(check(TWO, "a"))).contains("this etcd belongs to site b");
        assertThat(
                        refusalMessage(
                                check(
                                        TWO.replace("first: a, second: b", "first: b, second: a"),
                                        "b")))
                .contains("they cannot be changed");
        assertThat(refusalMessage(check(TWO.replace("3, site: a", "3, site: b"), "b")))
                .contains("pg3 cannot be moved to the other site");
        assertThat(refusalMessage(ClusterFile.read(ONE, "a test").check(store, null)))
                .contains("this is the standby site");
    }

    private void adopted(String yaml, long number, String... voters) {
        Epoch epoch = new Epoch(number);
        store.put(Key.spec("orders"), new StoredSpec(yaml, "ann", NOON))
                .put(
                        Key.topology("orders"),
                        new Topology(
                                epoch,
                                "pg1",
                                new QuorumRule(epoch, "pg1", new TreeSet<>(List.of(voters)), 1),
                                null,
                                1,
                                NOON,
                                "adopted"));
    }

    private Checked check(String yaml, String site) {
        return ClusterFile.read(yaml, "a test").forSite(site).check(store, null);
    }

    private static String refusalMessage(Checked checked) {
        return ((Refused) checked).message();
    }
}
