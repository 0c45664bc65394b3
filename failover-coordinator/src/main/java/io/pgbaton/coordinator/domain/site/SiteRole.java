package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.spec.Sites;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines a site's role in a two-site cluster (docs/design/failover.md, "Two sites"). Has no
 * side effects, so that the decider and its test model share the same logic.
 *
 * @param topology the current topology at this site, or null if there is none yet
 * @param open this site's open journal, or null
 * @param onRecord the newest epoch in this site's etcd
 * @param record this site's stored state, or null if it has never been active or standby in a
 *     two-site cluster
 */
public record SiteRole(
        SiteSnapshot snapshot,
        @Nullable Topology topology,
        @Nullable Journal open,
        Epoch onRecord,
        @Nullable SiteRecord record) {
    /** Returns this site's current role. */
    public SiteReport.Role role() {
        if (otherSiteEpoch().compareTo(ownEpoch()) > 0) {
            return topology == null || isRecordedAsActive()
                    ? SiteReport.Role.REPLACED
                    : SiteReport.Role.FOLLOWS;
        }
        if (topology == null) {
            return SiteReport.Role.SERVES;
        }
        if (!isRecordedAsActive()) {
            // A promise to an epoch of this site that etcd knows is only an attempt to take over. A
            // promise to an unknown one shows that etcd has lost data, which is reported as at any
            // active site.
            return ownEpoch().compareTo(onRecord) > 0
                    ? SiteReport.Role.SERVES
                    : SiteReport.Role.FOLLOWS;
        }
        if (open != null && open.handingOverSite()) {
            return SiteReport.Role.GIVES;
        }
        return confirmed() ? SiteReport.Role.SERVES : SiteReport.Role.WAITS;
    }

    /** Returns the newest epoch that the other site is known to have begun. */
    public Epoch otherSiteEpoch() {
        Sites sites = snapshot.sites();
        return Collections.max(
                List.of(
                        snapshot.newest(epoch -> !sites.owns(epoch)),
                        record == null ? Epoch.NONE : record.replacedIn(),
                        topology != null && snapshot.spec().isRemote(topology.primary())
                                ? topology.epoch()
                                : Epoch.NONE));
    }

    /** Returns the newest epoch in which this site was active, or tried to become active. */
    public Epoch ownEpoch() {
        return Collections.max(
                List.of(
                        snapshot.newest(snapshot.sites()::owns),
                        open != null && !open.awaitingBaton() ? open.epoch() : Epoch.NONE,
                        topology != null && !snapshot.spec().isRemote(topology.primary())
                                ? topology.epoch()
                                : Epoch.NONE));
    }

    /** Returns whether this site's etcd records the site as active, or as becoming active. */
    private boolean isRecordedAsActive() {
        return (open != null && !open.awaitingBaton())
                || (topology != null && !snapshot.spec().isRemote(topology.primary()));
    }

    /**
     * Returns whether this site may assume that it is still active: it has been up without
     * interruption, or has checked the other site since its outage.
     */
    private boolean confirmed() {
        if (record == null
                || snapshot.localNodes().entrySet().stream()
                        .anyMatch(node ->
                                record.isWitness(node.getKey(), node.getValue().started()))) {
            return true;
        }
        return snapshot.unasked().isEmpty()
                && (!snapshot.remoteNodes().isEmpty()
                        || snapshot.sites().afterOutage() == Sites.AfterOutage.SERVE);
    }
}
