package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.Sites;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a site does (docs/failover.md, "Two sites"). Pure, so that the decider and the model of it
 * go by the same.
 *
 * @param topology the one in force at this site; null: none yet
 * @param open its open journal; null: none
 * @param onRecord the newest epoch that its store has
 * @param record null: this site has never served or followed beside another
 */
public record SiteRole(
        SiteSight sight,
        @Nullable Topology topology,
        @Nullable Journal open,
        Epoch onRecord,
        @Nullable SiteRecord record) {
    /** Decides. */
    public SiteReport.Role role() {
        if (theirs().compareTo(ours()) > 0) {
            return topology == null || leads() ? SiteReport.Role.REPLACED : SiteReport.Role.FOLLOWS;
        }
        if (topology == null) {
            return SiteReport.Role.SERVES;
        }
        if (!leads()) {
            // A promise of this site's that its store knows is a claim. Any other shows that the
            // store has lost something, which is told as at any site that serves.
            return ours().compareTo(onRecord) > 0
                    ? SiteReport.Role.SERVES
                    : SiteReport.Role.FOLLOWS;
        }
        if (open != null && open.gives()) {
            return SiteReport.Role.GIVES;
        }
        return confirmed() ? SiteReport.Role.SERVES : SiteReport.Role.WAITS;
    }

    /** The newest epoch that the other site is known to have begun. */
    public Epoch theirs() {
        Sites sites = sight.sites();
        return Collections.max(
                List.of(
                        sight.newest(epoch -> !sites.owns(epoch)),
                        record == null ? Epoch.NONE : record.replacedIn(),
                        topology != null && sight.spec().isFar(topology.primary())
                                ? topology.epoch()
                                : Epoch.NONE));
    }

    /** The newest epoch in which this site has served, or has gone about it. */
    public Epoch ours() {
        return Collections.max(
                List.of(
                        sight.newest(sight.sites()::owns),
                        open != null && !open.awaits() ? open.epoch() : Epoch.NONE,
                        topology != null && !sight.spec().isFar(topology.primary())
                                ? topology.epoch()
                                : Epoch.NONE));
    }

    /** Whether its store says that it serves, or is about to. */
    private boolean leads() {
        return (open != null && !open.awaits())
                || (topology != null && !sight.spec().isFar(topology.primary()));
    }

    /** Whether it has been up without a break, or has asked the other site since. */
    private boolean confirmed() {
        if (record == null
                || sight.home().entrySet().stream()
                        .anyMatch(
                                node ->
                                        record.isWitness(
                                                node.getKey(), node.getValue().started()))) {
            return true;
        }
        return sight.unasked().isEmpty()
                && (!sight.far().isEmpty()
                        || sight.sites().afterOutage() == Sites.AfterOutage.SERVE);
    }
}
