package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.Target;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps pgpool-II away from the primary's address while an unidentified server answers there.
 * pgpool-II cannot check its own connections, so this takes effect only at the configurator's next
 * check. Used by one thread.
 */
final class PgpoolQuarantine {

    private static final Logger LOG = Logger.getLogger(PgpoolQuarantine.class);

    private final Pgpool pgpool;

    private @Nullable Target quarantined;

    PgpoolQuarantine(Pgpool pgpool) {
        this.pgpool = pgpool;
    }

    /**
     * Checks the target's address directly, and detaches its backends if another server answers
     * there. A quarantine ends only when the identified primary answers, or the target changes.
     *
     * @return whether the target must not be attached
     */
    boolean enforce(Target target) throws ConsoleFailure {
        if (target.check() == null) {
            return false;
        }
        boolean foreign =
                pgpool.verifyPrimary(target)
                        .map(identified -> !identified)
                        .orElse(target.equals(quarantined));
        quarantined = foreign ? target : null;
        if (foreign) {
            for (PgpoolBackend backend : pgpool.backends()) {
                if (backend.node().equals(target.node()) && backend.attached()) {
                    LOG.warnf(
                            "detaching an unidentified server from pgpool node=%s address=%s",
                            target.node(), target.endpoint());
                    pgpool.detach(backend.id());
                }
            }
        }
        return foreign;
    }
}
