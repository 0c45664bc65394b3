package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.site.TakeoverReadiness;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.coordinator.alerts.FollowerWatch;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteReports;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.alerts.AlertClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of the two sites to operators, as a status report in etcd and as alerts. No
 * decision depends on it.
 */
final class SiteAlerts {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /**
     * How long the other site must be unreachable before an alert is raised, so that a brief link
     * outage raises none.
     */
    private static final Duration SILENCE_THRESHOLD = Duration.ofSeconds(15);

    /**
     * How long a node must lag before an alert is raised, so that a restart, or a rewind after a
     * change of site, raises none.
     */
    private static final Duration LAG_ALERT_DELAY = Duration.ofSeconds(30);

    /** How often the standby site tells the active one whether it could take over. */
    private static final Duration TAKEOVER_NOTE = Duration.ofSeconds(15);

    /** The alerts that the coordinator keeps maintaining while this is the standby site. */
    private static final Set<AlertKind> STANDBY_SITE_ALERTS =
            Set.of(
                    AlertKind.SITE_SILENT,
                    AlertKind.SITE_BEHIND,
                    AlertKind.TWO_SITES_SERVE,
                    AlertKind.SITE_LOST_COMMITS,
                    AlertKind.RESTART_NEEDED,
                    AlertKind.NOT_READY);

    /** The coordinator's own alerts about backups, which it checks only at the active site. */
    private static final Set<AlertKind> BACKUP_ALERTS =
            Set.of(AlertKind.ARCHIVE_NOT_GRANTED, AlertKind.NO_BACKUP_SCHEDULER);

    private final SiteContext site;
    private final BiFunction<Topology, SiteSnapshot, TakeoverReadiness> ownReadiness;
    private final Timers timers = new Timers(System::nanoTime);
    private final Timers reportTimers = new Timers(AlertClock.of(System::nanoTime));

    /**
     * @param ownReadiness determines whether this site, as the standby site, could become active
     */
    SiteAlerts(
            SiteContext site, BiFunction<Topology, SiteSnapshot, TakeoverReadiness> ownReadiness) {
        this.ownReadiness = ownReadiness;
        this.site = site;
    }

    /** Updates the status report and the alerts. Called in every round. */
    void updateReportAndAlerts(SiteReport.Role role, Topology topology, SiteSnapshot snapshot) {
        checkTwoPrimaries(snapshot);
        SiteReport before = site.journalStore().site().report().orElse(null);
        boolean changed = before == null || before.role() != role;
        if (!snapshot.unasked().isEmpty() || !(timers.claimIfDue(this, INTERVAL) || changed)) {
            return;
        }
        // Reload from etcd, because the nodes write their rejoin records themselves.
        site.journalStore().load();
        List<String> own = SiteReports.describeDivergedData(site.journalStore().site().rejoins());
        List<String> lost = new ArrayList<>(own);
        Optional<SiteNodeState> primary = snapshot.of(topology.primary());
        List<String> noted =
                primary.flatMap(state -> state.note(SiteNote.Lost.class))
                        .map(SiteNote.Lost::lines)
                        .orElse(List.of());
        if (role == SiteReport.Role.SERVES) {
            noted.stream().filter(line -> !own.contains(line)).forEach(lost::add);
        } else if (role == SiteReport.Role.FOLLOWS && primary.isPresent() && !noted.equals(own)) {
            site.runInBackground(
                    "lost",
                    INTERVAL,
                    () -> site.poller().write(topology.primary(), new SiteNote.Lost(own)));
        }
        SiteReport report =
                SiteReports.of(
                        snapshot,
                        role,
                        topology,
                        lost,
                        takeover(role, topology, snapshot),
                        before,
                        site.now());
        site.journalStore().site().report(report);
        silent(report);
        behind(report, topology);
        setAlert(
                AlertKind.SITE_LOST_COMMITS,
                !lost.isEmpty(),
                Severity.WARNING,
                "a replaced site had commits that the other site lacks: "
                        + String.join("; ", lost)
                        + "; once you have dealt with them, run pgbaton site ack at the site of these nodes");
    }

    /** The standby site determines its readiness, and passes it on through the primary. */
    private @Nullable TakeoverReadiness takeover(
            SiteReport.Role role, Topology topology, SiteSnapshot snapshot) {
        Optional<SiteNodeState> primary = snapshot.of(topology.primary());
        if (role == SiteReport.Role.SERVES) {
            return primary.flatMap(state -> state.note(SiteNote.Takeover.class))
                    .filter(note ->
                            note.site().equals(site.sites().other())
                                    && !snapshot.remoteNodes().isEmpty())
                    .map(note -> note.readiness().asOf(site.now()))
                    .orElseGet(() -> TakeoverReadiness.unreported(site.now()));
        }
        if (role != SiteReport.Role.FOLLOWS) {
            return null;
        }
        TakeoverReadiness own = ownReadiness.apply(topology, snapshot);
        if (primary.filter(SiteNodeState::acceptsWrites).isPresent()
                && site.journalStore().openJournal().isEmpty()) {
            site.runInBackground(
                    "takeover",
                    TAKEOVER_NOTE,
                    () ->
                            site.poller()
                                    .write(
                                            topology.primary(),
                                            new SiteNote.Takeover(site.sites().here(), own)));
        }
        return own;
    }

    /**
     * Resolves the alerts that apply only to an active site, when this site becomes the standby
     * site.
     */
    void clearActiveSiteAlerts() {
        Store store = site.decider().store();
        for (Store.RawEntry entry : store.list(Key.alertsPrefix(site.spec().name())).entries()) {
            FiringAlert alert = store.read(entry, FiringAlert.class).value();
            // The backup-scheduler maintains its own alerts.
            if ((AlertKind.Page.ALERTS.describes(alert)
                            || AlertKind.anyMatches(BACKUP_ALERTS, alert))
                    && !AlertKind.anyMatches(STANDBY_SITE_ALERTS, alert)
                    && !FollowerWatch.ownsAlert(alert.alert())) {
                site.recovery().events().clearAlert(alert.subject(), alert.alert());
            }
        }
    }

    /** Resolves the alerts about sites, for a cluster that now has only one. */
    static void clearSiteAlerts(RecoveryContext context) {
        List.of(
                        AlertKind.SITE_SILENT,
                        AlertKind.SITE_BEHIND,
                        AlertKind.TWO_SITES_SERVE,
                        AlertKind.SITE_LOST_COMMITS)
                .forEach(kind -> Alert.ofCluster(context, kind).clear());
    }

    private void checkTwoPrimaries(SiteSnapshot snapshot) {
        List<String> here = writing(snapshot.localNodes());
        List<String> there = writing(snapshot.remoteNodes());
        setAlert(
                AlertKind.TWO_SITES_SERVE,
                !here.isEmpty() && !there.isEmpty(),
                Severity.CRITICAL,
                "%s at site %s and %s at site %s both accept writes (split brain); the node with the lower epoch is being fenced; if this alert persists, stop that node"
                        .formatted(
                                String.join(", ", here),
                                site.sites().here(),
                                String.join(", ", there),
                                site.sites().other()));
    }

    private static List<String> writing(Map<String, SiteNodeState> states) {
        return states.entrySet().stream()
                .filter(node -> node.getValue().acceptsWrites())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void silent(SiteReport report) {
        Duration lasts =
                reportTimers.track(AlertKind.SITE_SILENT, report.otherAnswers() ? null : true);
        if (report.otherAnswers()) {
            Alert.ofCluster(site.recovery(), AlertKind.SITE_SILENT).clear();
        } else if (lasts.compareTo(SILENCE_THRESHOLD) >= 0) {
            boolean follows = report.role() == SiteReport.Role.FOLLOWS;
            setAlert(
                    AlertKind.SITE_SILENT,
                    true,
                    follows ? Severity.CRITICAL : Severity.WARNING,
                    "no node of site %s responds; %s%s"
                            .formatted(
                                    report.other(),
                                    complete(report),
                                    follows
                                            ? "; if that site is lost, make this site active with pgbaton site take --force --reason TEXT, which loses the commits that have not arrived here"
                                            : ""));
        }
    }

    private void behind(SiteReport report, Topology topology) {
        boolean known = report.otherAnswers();
        List<String> nodes =
                known ? SiteReports.describeLaggingNodes(report, site.spec(), topology) : List.of();
        Duration lasts = reportTimers.track(AlertKind.SITE_BEHIND, nodes.isEmpty() ? null : true);
        if (known && (nodes.isEmpty() || lasts.compareTo(LAG_ALERT_DELAY) >= 0)) {
            boolean whole =
                    report.standbySiteLag(report.at())
                            .filter(age -> age.compareTo(site.sites().maxLag()) <= 0)
                            .isEmpty();
            setAlert(
                    AlertKind.SITE_BEHIND,
                    !nodes.isEmpty(),
                    whole ? Severity.CRITICAL : Severity.WARNING,
                    "replication lag exceeds sites.maxLag or is unknown on: "
                            + String.join(", ", nodes));
        }
    }

    private static String complete(SiteReport report) {
        Instant until = report.completeUntil();
        return until == null
                ? "it is unknown up to what time the standby site's data is complete"
                : "the standby site's data is complete up to "
                        + until.truncatedTo(ChronoUnit.SECONDS);
    }

    private void setAlert(AlertKind kind, boolean persists, Severity severity, String text) {
        Alert alert = Alert.ofCluster(site.recovery(), kind);
        if (persists) {
            alert.raise(severity, text);
        } else {
            alert.clear();
        }
    }
}
