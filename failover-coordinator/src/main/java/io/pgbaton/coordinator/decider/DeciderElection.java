package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.coordinator.context.DeciderContext;
import org.jspecify.annotations.Nullable;

/**
 * One coordinator's participation in the election of one cluster's decider. Campaigns continuously,
 * and runs a {@link Term} each time it is elected.
 */
public final class DeciderElection implements AutoCloseable {

    private final LeaderElection election;
    private final String cluster;
    private @Nullable Term term;

    /** Joins the election. */
    public DeciderElection(DeciderContext decider, Turns turns, String instance, String address) {
        this.cluster = decider.cluster();
        this.election =
                new LeaderElection(
                        decider.store(),
                        decider.cluster(),
                        instance,
                        address,
                        decider.timing().ttl(),
                        new LeaderElection.Listener() {
                            @Override
                            public void onElected(LeaderGuard leaderGuard, Lease lease) {
                                lease.onLost(decider.routineLogins()::suspend);
                                begin(new Term(decider, leaderGuard, lease, turns));
                            }

                            @Override
                            public void onLost() {
                                end();
                            }
                        });
        election.start();
    }

    private synchronized void begin(Term next) {
        end();
        term = next;
        Thread.ofVirtual().name("decider " + cluster).start(next);
    }

    private synchronized void end() {
        if (term != null) {
            term.end();
            term = null;
        }
    }

    /** Returns whether this coordinator is the decider, as far as it knows. */
    public synchronized boolean isDecider() {
        return term != null;
    }

    @Override
    public void close() {
        election.close();
        end();
    }
}
