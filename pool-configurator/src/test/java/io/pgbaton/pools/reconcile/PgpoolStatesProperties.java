package io.pgbaton.pools.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/**
 * Tests that a configurator reroutes a pgpool from any initial state, after pg2 was sealed as the
 * primary while no configurator was checking.
 */
class PgpoolStatesProperties {

    private static final Duration ROUND = Duration.ofMillis(300);
    private static final PoolDeclaration SEALED =
            new PoolDeclaration(new Target(new Epoch(2), "pg2", "10.0.0.2", 5432), null, 2);

    private final PoolFixture fixture = new PoolFixture();
    private Instant now = Instant.parse("2026-12-22T10:00:00Z");

    /**
     * Reroutes pgpool from an arbitrary state, using at most four commands.
     *
     * @param leading the backend that pgpool uses as its primary, or 0 if it has none
     * @param knew whether the configurator had previously routed pgpool to pg1
     */
    @Property(tries = 100)
    void shouldRoutePgpoolToThePrimaryWithFewCommands(
            @ForAll("nodes") Set<Integer> used,
            @ForAll("nodes") Set<Integer> dead,
            @ForAll @IntRange(max = 3) int leading,
            @ForAll boolean closed,
            @ForAll boolean knew,
            @ForAll boolean balances) {
        // Given
        MemoryPgpool pgpool = new MemoryPgpool();
        if (!balances) {
            pgpool.disableLoadBalancing();
        }
        PgpoolReconciler reconciler = reconciler(pgpool);
        if (knew) {
            reconciler.run(sealed(1, "pg1", 1), false, false, Epoch.NONE, () -> false);
        }
        pgpool.promote(2);
        dead.stream().filter(node -> node != 2).forEach(pgpool::kill);
        pgpool.found(used, leading == 0 ? null : leading);
        pgpool.closed(closed);

        // When: the reconciler runs for two minutes
        PoolReconciler.Outcome outcome = null;
        for (int i = 0; i < 400; i++) {
            outcome = reconciler.run(SEALED, false, false, Epoch.NONE, () -> false);
            now = now.plus(ROUND);
        }

        // Then
        Set<Integer> alive = new HashSet<>(Set.of(1, 2, 3));
        alive.removeIf(node -> node != 2 && dead.contains(node));
        assertThat(outcome)
                .isEqualTo(
                        closed ? PoolReconciler.Outcome.REFUSED : PoolReconciler.Outcome.SETTLED);
        assertThat(pgpool.leadsToThePrimary()).isTrue();
        if (balances) {
            assertThat(pgpool.used()).containsAll(alive);
        } else {
            assertThat(pgpool.used()).containsExactly(2);
        }
        assertThat(pgpool.orders()).hasSizeLessThanOrEqualTo(4).doesNotHaveDuplicates();
    }

    @Example
    void shouldSendNoRedundantCommand() {
        // Given
        MemoryPgpool pgpool = new MemoryPgpool();
        PgpoolReconciler reconciler = reconciler(pgpool);
        pgpool.promote(2);
        pgpool.balanced(true);

        // When
        for (int i = 0; i < 400; i++) {
            reconciler.run(SEALED, false, false, Epoch.NONE, () -> false);
            now = now.plus(ROUND);
        }

        // Then
        assertThat(pgpool.orders()).containsExactly("lead 2");
    }

    /** The number of commands stays limited even if pgpool never accepts one of the nodes. */
    @Property(tries = 3)
    void shouldNotRepeatCommandsEndlessly(@ForAll @IntRange(min = 1, max = 3) int rejected) {
        // Given
        MemoryPgpool pgpool = new MemoryPgpool();
        PgpoolReconciler reconciler = reconciler(pgpool);
        pgpool.promote(2);
        pgpool.reject(rejected);

        // When: the reconciler runs for an hour
        for (int i = 0; i < 12_000; i++) {
            reconciler.run(SEALED, false, false, Epoch.NONE, () -> false);
            now = now.plus(ROUND);
        }

        // Then
        assertThat(pgpool.orders()).hasSizeLessThan(90);
    }

    private PgpoolReconciler reconciler(Pgpool pgpool) {
        PoolAccess.OfPgpool access =
                new PoolAccess.OfPgpool(pgpool, epoch -> true, fixture.maintenance);
        ClusterSpec spec = Declarations.SPEC;
        PoolIdentity identity = PoolIdentity.of(spec, spec.pools().getFirst());
        return new PgpoolReconciler(
                identity,
                access,
                () -> now,
                new PoolReporter(identity, fixture.ports(access, () -> now)),
                new LastCheck(() -> now));
    }

    private static PoolDeclaration sealed(long epoch, String node, int timeline) {
        return new PoolDeclaration(
                new Target(new Epoch(epoch), node, "10.0.0.1", 5432), null, timeline);
    }

    @Provide
    Arbitrary<Set<Integer>> nodes() {
        return Arbitraries.of(1, 2, 3).set();
    }
}
