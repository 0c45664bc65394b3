package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.CommitGuard;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.cluster.tls.CertificateTerm;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems that would affect the next failover, found while the cluster is healthy. Performs no
 * I/O.
 *
 * @param defects the problems found, most severe first
 * @param unknown what only promoting a node would reveal, by node name
 * @param unchecked anything else that could not be checked, and why; each text begins with
 *     "whether"
 */
public record Readiness(
        List<ReadinessFinding> defects,
        SortedMap<String, String> unknown,
        List<ReadinessFinding> unchecked) {

    /** The result with no known problems. */
    public static final Readiness NO_PROBLEMS = new Readiness(List.of());

    /**
     * The WAL receiver timeout above which standbys notice an unresponsive primary later than the
     * health-monitors do.
     */
    private static final Duration MAX_RECEIVER_TIMEOUT = Duration.ofSeconds(10);

    public Readiness {
        defects =
                defects.stream()
                        .sorted((one, other) -> one.weight().compareTo(other.weight()))
                        .toList();
        unknown = Collections.unmodifiableSortedMap(new TreeMap<>(unknown));
        unchecked = List.copyOf(unchecked);
    }

    /** Creates a result in which nothing is unknown or unchecked. */
    public Readiness(List<ReadinessFinding> defects) {
        this(defects, new TreeMap<>());
    }

    /** Creates a result with no {@code unchecked} entries. */
    public Readiness(List<ReadinessFinding> defects, SortedMap<String, String> unknown) {
        this(defects, unknown, List.of());
    }

    /** Returns the combined findings of this result and another. */
    public Readiness and(Readiness other) {
        SortedMap<String, String> open = new TreeMap<>(other.unknown);
        open.putAll(unknown);
        return new Readiness(
                Stream.concat(defects.stream(), other.defects.stream()).toList(),
                open,
                Stream.concat(unchecked.stream(), other.unchecked.stream()).toList());
    }

    /**
     * Applies the readiness rules to a cluster that pgbaton manages.
     *
     * @param nodes the facts of each node that could be queried
     * @param tried the problems found by testing operations on the nodes
     * @param now the time against which expiry dates are checked
     */
    public static Readiness of(
            ClusterSpec spec,
            Map<String, NodeFitness> nodes,
            Collection<ReadinessFinding> tried,
            Instant now) {
        return of(ManagedBy.PGBATON, spec, nodes, tried, now);
    }

    /** Applies the readiness rules to a cluster that is run by the given manager. */
    public static Readiness of(
            ManagedBy managedBy,
            ClusterSpec spec,
            Map<String, NodeFitness> nodes,
            Collection<ReadinessFinding> tried,
            Instant now) {
        List<ReadinessFinding> found = new ArrayList<>(tried);
        SortedMap<String, String> unknown = new TreeMap<>();
        boolean synchronous =
                managedBy == ManagedBy.PGBATON
                        ? spec.durability().synchronousStandbys() > 0
                        : nodes.values().stream()
                                .anyMatch(of -> !of.inRecovery() && namesStandbys(of.settings()));
        for (ClusterSpec.Node node : spec.nodes()) {
            NodeFitness fitness = nodes.get(node.name());
            if (fitness == null) {
                continue;
            }
            if (node.promotable()) {
                found.addAll(hbaBlockers(managedBy, spec, node.name(), fitness, nodes, unknown));
                Duration delay = fitness.settings().time("recovery_min_apply_delay");
                if (!delay.isZero()) {
                    found.add(
                            ReadinessFinding.weak(
                                    node.name(),
                                    "recovery_min_apply_delay is %s, and a failover waits for its replay: %s"
                                            .formatted(
                                                    Quantity.format(delay),
                                                    delayRemedy(managedBy, spec, nodes))));
                }
            }
            if (node.promotable() || !fitness.inRecovery()) {
                found.addAll(
                        defectsAsPrimary(managedBy, node.name(), fitness.settings(), synchronous));
            }
            if (managedBy == ManagedBy.PGBATON) {
                found.addAll(checkGrantsAndTimeouts(node.name(), fitness));
            }
            found.addAll(rewindAndDurabilityFindings(managedBy, spec, node.name(), fitness));
            found.addAll(LoginFitness.of(spec, node.name(), fitness.logins(), now));
            LoginFitness.checkReplicationAttribute(
                            spec, node.name(), fitness.profile().authentication())
                    .ifPresent(found::add);
            found.addAll(SettingsFitness.of(managedBy, spec, nodes, node.name(), fitness));
            found.addAll(
                    WalFitness.of(
                            managedBy,
                            spec,
                            node.name(),
                            WalFitness.withDelayedSlotsActive(fitness.wal(), nodes),
                            fitness.settings()));
            found.addAll(fitness.headroom().defects(node.name()));
            CertificateTerm term = fitness.certificate();
            if (term != null && term.expiresSoon(now)) {
                found.add(
                        ReadinessFinding.weak(
                                node.name(),
                                "has a TLS certificate that expires on %s; renew it"
                                        .formatted(
                                                LocalDate.ofInstant(term.end(), ZoneOffset.UTC))));
            }
        }
        return new Readiness(found, unknown);
    }

    /** Applies the single-server readiness rules to a server whose settings Patroni manages. */
    public static List<ReadinessFinding> ofServer(
            ClusterSpec spec,
            String node,
            ServerSettings settings,
            WalRetention wal,
            Headroom headroom) {
        List<ReadinessFinding> found =
                new ArrayList<>(WalFitness.of(ManagedBy.PATRONI, spec, node, wal, settings));
        found.addAll(headroom.defects(node));
        SettingsFitness.checkConfigFileErrors(node, settings).ifPresent(found::add);
        found.addAll(defectsAsPrimary(ManagedBy.PATRONI, node, settings, namesStandbys(settings)));
        return found;
    }

    private static boolean namesStandbys(ServerSettings settings) {
        return !settings.get("synchronous_standby_names").now().isBlank();
    }

    /**
     * Returns the problems that take effect while the node is the primary.
     *
     * @param synchronous whether the cluster relies on synchronous replication
     */
    private static List<ReadinessFinding> defectsAsPrimary(
            ManagedBy managedBy, String node, ServerSettings settings, boolean synchronous) {
        List<ReadinessFinding> found = new ArrayList<>();
        if (synchronous) {
            settings.version()
                    .synchronousCommitDefect()
                    .ifPresent(text -> found.add(ReadinessFinding.weak(node, text)));
            if (!settings.hasCommitGuard()) {
                found.add(
                        ReadinessFinding.weak(
                                node,
                                "runs without the commit guard, so a failover can lose canceled commits that reported success, and rows of subscriptions; "
                                        + commitGuardRemedy(settings)));
            }
        }
        Duration idle = settings.idleSlotTimeout();
        if (!idle.isZero()) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "%s is %s: as the primary it invalidates the replication slot of a standby that is down for longer, and that standby may then have to be re-cloned; limit WAL with max_slot_wal_keep_size instead; %s"
                                    .formatted(
                                            ServerSettings.IDLE_SLOTS,
                                            Quantity.format(idle),
                                            managedBy.setAndReloadAdvice(
                                                    ServerSettings.IDLE_SLOTS, "0"))));
        }
        return found;
    }

    private static String commitGuardRemedy(ServerSettings settings) {
        if (settings.version().major() < 15) {
            return "that module needs PostgreSQL 15 or later";
        }
        return CommitGuard.isListedIn(settings.get(CommitGuard.PARAMETER).next())
                ? "a restart loads it"
                : "install the module, add %s to %s, and restart (docs/install/commit-guard.md)"
                        .formatted(CommitGuard.LIBRARY, CommitGuard.PARAMETER);
    }

    /**
     * Reports the nodes that this node's pg_hba.conf would prevent from streaming or rewinding once
     * it is the primary.
     */
    private static List<ReadinessFinding> hbaBlockers(
            ManagedBy managedBy,
            ClusterSpec spec,
            String node,
            NodeFitness fitness,
            Map<String, NodeFitness> nodes,
            Map<String, String> unknown) {
        HbaRules hba = fitness.hba();
        ClusterSpec.Replication role = spec.credentials().replication();
        if (hba == null) {
            unknown.put(
                    node,
                    "whether it accepts replication connections from %s, because this role may not read its pg_hba_file_rules"
                            .formatted(role.user()));
            return List.of();
        }
        String mode = role.options().getOrDefault("sslmode", "prefer");
        List<String> following = new ArrayList<>();
        List<String> rebuilt = new ArrayList<>();
        List<String> open = new ArrayList<>();
        List<String> returning = new ArrayList<>();
        nodes.forEach((other, of) -> {
            String address = of.address().getHostAddress();
            String from = other.equals(address) ? other : other + " (" + address + ")";
            if (other.equals(node)) {
                return;
            }
            HbaRules.Access follows = hba.replicationAccess(role.user(), of.address(), mode);
            if (follows == HbaRules.Access.NO) {
                // Only pgbaton performs switchovers, after which the old primary must
                // stream immediately.
                (of.inRecovery() || managedBy == ManagedBy.PGBATON ? following : returning)
                        .add(from);
            } else if (managedBy == ManagedBy.PGBATON
                    && hba.databaseAccess("postgres", role.user(), of.address(), mode)
                            == HbaRules.Access.NO) {
                rebuilt.add(from);
            }
            if (follows == HbaRules.Access.UNKNOWN) {
                open.add(from);
            }
        });
        if (!open.isEmpty()) {
            unknown.put(
                    node,
                    "whether it accepts replication connections by %s from %s: its pg_hba.conf uses samenet or host names"
                            .formatted(role.user(), String.join(", ", open)));
        }
        List<ReadinessFinding> found = new ArrayList<>();
        if (!following.isEmpty()) {
            found.add(
                    ReadinessFinding.unfit(
                            node,
                            "has no line for replication by %s from %s in its pg_hba.conf: once it is the primary, a standby there could not stream from it; add the line, and reload"
                                    .formatted(role.user(), String.join(", ", following))));
        }
        if (!returning.isEmpty()) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "has no line for replication by %s from %s in its pg_hba.conf: after a failover the old primary could not rejoin from that address; add the line, and reload"
                                    .formatted(role.user(), String.join(", ", returning))));
        }
        if (!rebuilt.isEmpty()) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "has no line for database postgres by %s from %s in its pg_hba.conf: once it is the primary, an old primary could not rejoin with pg_rewind"
                                    .formatted(role.user(), String.join(", ", rebuilt))));
        }
        return found;
    }

    /**
     * Checks the grants and timeouts that only pgbaton's own failure detection and failover need.
     */
    private static List<ReadinessFinding> checkGrantsAndTimeouts(String node, NodeFitness fitness) {
        List<ReadinessFinding> found = new ArrayList<>();
        NodeFitness.Grants grants = fitness.grants();
        if (!grants.made()) {
            found.add(
                    ReadinessFinding.stuck(
                            node,
                            "tables or functions of schema pgbaton are missing: run grants.sql again"
                                    + " on the primary"));
        } else if (!grants.needed().isEmpty()) {
            found.add(ReadinessFinding.stuck(node, missing(grants.needed())));
        }
        if (!grants.useful().isEmpty()) {
            found.add(ReadinessFinding.weak(node, missing(grants.useful())));
        }
        String setting = "wal_receiver_timeout";
        Duration value = fitness.settings().time(setting);
        boolean ownValue =
                fitness.settings().get(setting).next().equals(Parameters.PRIMARY_RECEIVER_TIMEOUT);
        if (!ownValue && (value.isZero() || value.compareTo(MAX_RECEIVER_TIMEOUT) > 0)) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "%s is %s: an unresponsive primary is detected late; 3s is recommended"
                                    .formatted(
                                            setting,
                                            value.isZero() ? "off" : Quantity.format(value))));
        }
        return found;
    }

    /**
     * Returns the remedy for a promotable standby with a replay delay. Advises excluding it from
     * promotion only if another promotable standby remains.
     */
    private static String delayRemedy(
            ManagedBy managedBy, ClusterSpec spec, Map<String, NodeFitness> nodes) {
        boolean another =
                spec.nodes().stream()
                        .filter(ClusterSpec.Node::promotable)
                        .map(node -> nodes.get(node.name()))
                        .anyMatch(other ->
                                other != null
                                        && other.inRecovery()
                                        && other.settings()
                                                .time("recovery_min_apply_delay")
                                                .isZero());
        return another
                ? managedBy.neverPromoteAdvice()
                : "remove the delay, or add a promotable standby without one";
    }

    private static List<ReadinessFinding> rewindAndDurabilityFindings(
            ManagedBy managedBy, ClusterSpec spec, String node, NodeFitness fitness) {
        List<ReadinessFinding> found = new ArrayList<>();
        ServerSettings settings = fitness.settings();
        if (!fitness.rewindable() && settings.isOffNow("full_page_writes")) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "full_page_writes is off: pg_rewind cannot be used, so an old primary has to be re-cloned; "
                                    + managedBy.setAndReloadAdvice("full_page_writes", "on")));
        }
        if (!fitness.rewindable()
                && settings.isOffNow("wal_log_hints")
                && settings.isOffNow("data_checksums")) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "wal_log_hints and data checksums are off: pg_rewind cannot be used, so as an old primary it would have to be re-cloned; %s, then %s"
                                    .formatted(
                                            managedBy.setAdvice("wal_log_hints", "on"),
                                            managedBy.restart(spec, node))));
        }
        if (!fitness.weak().isEmpty()) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "a failover can lose commits of "
                                    + String.join(", ", fitness.weak())
                                    + " (synchronous_commit): set it to on for them, or accept the risk of data loss"));
        }
        fitness.subscriptions()
                .forEach(one -> found.add(ReadinessFinding.weak(node, one.message())));
        return found;
    }

    private static String missing(List<String> grants) {
        return "grants are missing; run on the primary, in database postgres: "
                + String.join("; ", grants);
    }

    /** Returns whether clients are affected now, or the next failover may be impossible. */
    public boolean isCritical() {
        return defects.stream().anyMatch(found -> found.weight() != ReadinessFinding.Weight.WEAK);
    }

    /** Returns the reasons why the node must not be promoted, if there are any. */
    public Optional<String> promotionBlockers(String node) {
        return joined(
                defects.stream()
                        .filter(ReadinessFinding::blocksSwitchover)
                        .filter(found -> found.node().equals(node))
                        .toList());
    }

    /**
     * Returns, by node name, why pgbaton cannot change a node, as every failover or switchover
     * must.
     */
    public SortedMap<String, String> unmodifiableNodes() {
        SortedMap<String, String> stuck = new TreeMap<>();
        defects.stream()
                .filter(found -> found.weight() == ReadinessFinding.Weight.STUCK)
                .forEach(found -> stuck.merge(found.node(), found.text(), (a, b) -> a + "; " + b));
        return stuck;
    }

    private static Optional<String> joined(List<ReadinessFinding> defects) {
        return defects.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        defects.stream()
                                .map(ReadinessFinding::text)
                                .collect(Collectors.joining("; ")));
    }

    /** Returns one message for each problem. A problem that several nodes share is listed once. */
    public List<String> messages() {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        defects.forEach(found ->
                nodes.computeIfAbsent(found.text(), text -> new ArrayList<>()).add(found.node()));
        return nodes.entrySet().stream()
                .map(found ->
                        found.getValue().contains(ReadinessFinding.CLUSTER)
                                ? found.getKey()
                                : String.join(", ", found.getValue()) + ": " + found.getKey())
                .toList();
    }
}
