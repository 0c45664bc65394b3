package io.pgbaton.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Version;
import io.pgbaton.cli.history.RecordedEpochs;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.SpecValues;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.Topic;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.eventtext.CloudEventLine;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.status.StatusReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects one support bundle. A source that fails is noted, and does not affect the others. */
final class BundleCollector {

    private final Pgbaton root;
    private final Instant since;
    private final Instant now;
    private final List<String> missing = new ArrayList<>();
    private final Map<String, String> versions = new TreeMap<>();
    private final List<SupportBundle.Cluster> clusters = new ArrayList<>();

    /** The monitors' answers by their addresses, because each answer covers all clusters. */
    private final Map<List<String>, Map<String, MonitorReport>> answers = new HashMap<>();

    BundleCollector(Pgbaton root, Instant since) {
        this.root = root;
        this.since = since;
        this.now = root.external().clock().instant();
    }

    SupportBundle collect() {
        versions.put("pgbaton", Version.number());
        versions.put("java", Runtime.version().toString());
        versions.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        List<StoreMember> members = List.of();
        try (Store store = root.store()) {
            Collection<String> names =
                    root.namedCluster() == null
                            ? root.clusters(store)
                            : List.of(root.cluster(store));
            names.forEach(name -> addCluster(store, name));
            members = store.members();
        } catch (StoreUnavailable e) {
            addClustersWithoutEtcd(e);
        }
        return new SupportBundle(now, missing, versions, members, clusters, events());
    }

    private void addCluster(Store store, String name) {
        try {
            clusters.add(
                    new SupportBundle.Cluster(
                            new StatusReader(this::observe, now).read(store, name),
                            settings(store, name),
                            RecordedEpochs.read(store, name),
                            new AuditLog(store, name).list(since, Integer.MAX_VALUE)));
        } catch (StoreUnavailable | CommandException e) {
            throw e;
        } catch (RuntimeException e) {
            // The message may quote the stored value.
            missing.add(
                    "cluster "
                            + name
                            + " is missing, because etcd has an unreadable value; run pgbaton status");
        }
    }

    private void addClustersWithoutEtcd(StoreUnavailable why) {
        missing.add(
                "the history, audit log and settings are missing, because etcd is unavailable: "
                        + why.getMessage());
        clusters.clear();
        new StatusReader(this::observe, now)
                .readWithoutEtcd(root.monitors(), root.namedCluster())
                .forEach(status ->
                        clusters.add(new SupportBundle.Cluster(status, null, null, null)));
        if (clusters.isEmpty()) {
            missing.add(
                    "the status is missing; list running health-monitors in --monitors host:port");
        }
    }

    private @Nullable JsonNode settings(Store store, String name) {
        try {
            return DeclaredFile.of(store, name).read().map(SpecValues::of).orElse(null);
        } catch (InvalidSpec | UnknownEngine e) {
            missing.add(
                    "the settings of "
                            + name
                            + " are missing, because this version cannot parse its cluster file");
            return null;
        }
    }

    private Map<String, MonitorReport> observe(List<String> addresses) {
        Map<String, MonitorReport> reports = answers.computeIfAbsent(addresses, root::observations);
        reports.values().forEach(this::addVersions);
        return reports;
    }

    private void addVersions(MonitorReport report) {
        for (NodeObserved node : report.nodes()) {
            if (node.state() != null && isSelected(node.cluster())) {
                int version = node.state().serverVersion();
                versions.put(
                        node.cluster() + "/" + node.node(),
                        "PostgreSQL %d.%d".formatted(version / 10000, version % 10000));
            }
        }
        for (PoolObserved pool : report.pools()) {
            if (pool.version() != null && isSelected(pool.cluster())) {
                versions.put(pool.cluster() + "/" + pool.pool(), pool.version());
            }
        }
    }

    private List<JsonNode> events() {
        List<JsonNode> events = new ArrayList<>();
        try {
            root.external()
                    .events(root.brokers())
                    .read(
                            EnumSet.complementOf(EnumSet.of(Topic.OBSERVATIONS)),
                            since,
                            false,
                            event -> {
                                if (isSelected(event.data().cluster())) {
                                    events.add(CloudEventLine.tree(event));
                                }
                            });
        } catch (CommandException e) {
            missing.add("the events are missing: " + e.getMessage());
        }
        return events;
    }

    private boolean isSelected(String cluster) {
        return root.namedCluster() == null || cluster.equals(root.namedCluster());
    }
}
