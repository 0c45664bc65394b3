package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds settings that would prevent a failover from changing a node, or prevent the node from
 * starting and following the next primary. Performs no I/O.
 */
final class SettingsFitness {

    private static final List<String> LEVELS = List.of("minimal", "replica", "logical");

    private static final String CORRECT = "; fix the error, and reload";

    private final ManagedBy managedBy;
    private final ClusterSpec spec;
    private final Map<String, NodeFitness> nodes;
    private final String node;
    private final NodeFitness fitness;
    private final ServerSettings settings;
    private final List<ReadinessFinding> found = new ArrayList<>();

    /**
     * The settings that were already reported, and need not be reported again as pending a restart.
     */
    private final Set<String> reported = new HashSet<>();

    private SettingsFitness(
            ManagedBy managedBy,
            ClusterSpec spec,
            Map<String, NodeFitness> nodes,
            String node,
            NodeFitness fitness) {
        this.managedBy = managedBy;
        this.spec = spec;
        this.nodes = nodes;
        this.node = node;
        this.fitness = fitness;
        this.settings = fitness.settings();
    }

    /**
     * Returns the problems in one node's settings.
     *
     * @param nodes all nodes that could be queried
     */
    static List<ReadinessFinding> of(
            ManagedBy managedBy,
            ClusterSpec spec,
            Map<String, NodeFitness> nodes,
            String node,
            NodeFitness fitness) {
        return new SettingsFitness(managedBy, spec, nodes, node, fitness).defects();
    }

    private List<ReadinessFinding> defects() {
        checkConfigFileErrors(node, settings).ifPresent(found::add);
        if (managedBy == ManagedBy.PGBATON) {
            written();
        }
        targets();
        Parameters.LIMITS.forEach(this::checkLimit);
        if (settings.isOffAtNextStart("hot_standby")) {
            reportSetting(
                    "hot_standby",
                    "hot_standby is off: as a standby it accepts no connections, so a failover cannot"
                            + " use it; "
                            + set("hot_standby", "on"));
        }
        level();
        if (leads()) {
            checkSendersAndSlots();
            checkWalKeepSize();
        }
        List<String> waiting =
                settings.byName().entrySet().stream()
                        .filter(setting -> setting.getValue().waits())
                        .map(Map.Entry::getKey)
                        .filter(name -> !reported.contains(name))
                        .toList();
        if (!waiting.isEmpty()) {
            weak(
                    "%s: changed, but pending a restart; %s"
                            .formatted(
                                    String.join(", ", waiting),
                                    isTooLow()
                                            ? "raise its limits to the primary's before restarting it"
                                            : restartAdvice()));
        }
        return found;
    }

    /** Reports the errors in a server's configuration files, if there are any. */
    static Optional<ReadinessFinding> checkConfigFileErrors(String node, ServerSettings settings) {
        String flaws = String.join(", ", settings.flaws());
        if (!settings.reloads()) {
            return Optional.of(
                    ReadinessFinding.stuck(
                            node,
                            "can no longer reload its configuration files, and would fail to start: "
                                    + flaws
                                    + CORRECT));
        }
        return flaws.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ReadinessFinding.weak(node, "would fail to restart: " + flaws + CORRECT));
    }

    private void written() {
        for (String name : ServerSettings.WRITTEN) {
            ServerSettings.Setting setting = settings.get(name);
            if (setting.isSetOnCommandLine()) {
                found.add(
                        ReadinessFinding.stuck(
                                node,
                                name
                                        + " is set on the server's command line, so a failover cannot change"
                                        + " it; remove it from the command line, and restart"));
            } else if (setting.isSetForRoleOrDatabase() && setting.now().equals("on")) {
                found.add(
                        ReadinessFinding.stuck(
                                node,
                                "%1$s is on for pgbaton's sessions, which overrides the value that a failover sets: begin read write; alter %2$s reset %1$s; commit"
                                        .formatted(name, alterTarget(setting.source()))));
            }
        }
    }

    /**
     * Returns the target of the ALTER command that resets a setting, given the source of its value.
     */
    private String alterTarget(String source) {
        String role = "role " + spec.credentials().control().user();
        return switch (source) {
            case "database" -> "database postgres";
            case "database user" -> role + " in database postgres";
            case "global" -> "role all";
            default -> role;
        };
    }

    private void targets() {
        for (String name : ServerSettings.TARGETS) {
            if (!settings.get(name).next().isEmpty()) {
                reportSetting(
                        name,
                        "%s is set, perhaps left over from a restore: as a standby it would stop at that target, or fail to start; %s"
                                .formatted(name, set(name, "")));
            }
        }
        String timeline = settings.get("recovery_target_timeline").next();
        if (!timeline.equals("latest")) {
            reportSetting(
                    "recovery_target_timeline",
                    "recovery_target_timeline is %s: as a standby it would not follow the next primary; %s"
                            .formatted(timeline, set("recovery_target_timeline", "latest")));
        }
    }

    /**
     * Compares a limit with its highest value among the nodes that are, or may become, this node's
     * primary.
     */
    private void checkLimit(String name) {
        nodes.entrySet().stream()
                .filter(other -> !other.getKey().equals(node))
                .filter(other -> leads(other.getKey(), other.getValue()))
                .max(Comparator.comparingLong(other -> other.getValue().settings().next(name)))
                .ifPresent(most -> checkLimit(name, most.getKey(), most.getValue()));
    }

    private void checkLimit(String name, String other, NodeFitness most) {
        long theirs = most.settings().next(name);
        if (settings.next(name) >= theirs) {
            checkRunningLimit(name);
            return;
        }
        reported.add(name);
        String text =
                "%s is %d, but %s has %d: it could not be a standby of that node; %s"
                        .formatted(
                                name,
                                settings.next(name),
                                other,
                                theirs,
                                set(name, String.valueOf(theirs)));
        boolean stopped =
                fitness.inRecovery()
                        && !most.inRecovery()
                        && settings.now(name) < most.settings().now(name);
        found.add(
                stopped
                        ? ReadinessFinding.unfit(node, "has stopped replaying WAL: " + text)
                        : ReadinessFinding.weak(node, text));
    }

    /**
     * Reports a standby that has the right value in its files, but was not restarted before its
     * primary.
     */
    private void checkRunningLimit(String name) {
        long needed =
                nodes.values().stream()
                        .filter(other -> !other.inRecovery())
                        .mapToLong(primary -> primary.settings().now(name))
                        .max()
                        .orElse(0);
        if (fitness.inRecovery() && settings.now(name) < needed) {
            reported.add(name);
            found.add(
                    ReadinessFinding.unfit(
                            node,
                            "has stopped replaying WAL: it still runs with %s = %d, but the primary has %d; do not resume replay, but restart PostgreSQL on that node"
                                    .formatted(name, settings.now(name), needed)));
        }
    }

    private void level() {
        int own = level(settings);
        boolean less =
                nodes.values().stream()
                        .filter(other -> !other.inRecovery())
                        .anyMatch(primary -> level(primary.settings()) > own);
        if (own == 0) {
            found.add(
                    ReadinessFinding.unfit(
                            node,
                            "wal_level is minimal: no standby could stream from it; "
                                    + set("wal_level", "replica")));
            reported.add("wal_level");
        } else if (less && leads()) {
            reportSetting(
                    "wal_level",
                    "wal_level is lower than the primary's: logical replication would stop after a"
                            + " failover or switchover to it; "
                            + set("wal_level", "logical"));
        }
    }

    private static int level(ServerSettings settings) {
        String next = settings.get("wal_level").next();
        return LEVELS.contains(next) ? LEVELS.indexOf(next) : 1;
    }

    /** Checks that the node has enough WAL senders and replication slots to be the primary. */
    private void checkSendersAndSlots() {
        int others = spec.allNodes().size() - 1;
        // A broken connection lingers for a while alongside its new one. The decider needs two
        // more.
        requireAtLeast("max_wal_senders", 2L * others + (managedBy == ManagedBy.PGBATON ? 2 : 0));
        long foreign =
                fitness.wal().slots().stream().filter(slot -> !isOfAStandby(slot.name())).count();
        requireAtLeast("max_replication_slots", others + foreign + (spec.sites() == null ? 0 : 1));
    }

    private boolean isOfAStandby(String slot) {
        return managedBy == ManagedBy.PGBATON
                ? slot.startsWith("pgbaton_")
                : spec.nodes().stream()
                        .anyMatch(other -> SlotNames.suffix(other.name()).equals(slot));
    }

    private void requireAtLeast(String name, long needed) {
        long there = settings.next(name);
        if (there < needed) {
            reportSetting(
                    name,
                    "%s is %d, but a primary of this cluster needs at least %d; %s"
                            .formatted(name, there, needed, set(name, String.valueOf(needed))));
        }
    }

    /**
     * Checks that the node keeps WAL for its rejoin as an old primary, because pg_rewind reads its
     * WAL from before the failover. {@code node prepare} fetches that WAL from the new primary.
     */
    private void checkWalKeepSize() {
        if (managedBy != ManagedBy.PGBATON && settings.bytes("wal_keep_size") == 0) {
            reportSetting(
                    "wal_keep_size",
                    "wal_keep_size is 0: as an old primary it could not be rewound, and would have to be"
                            + " re-cloned; "
                            + managedBy.setAndReloadAdvice("wal_keep_size", "1GB"));
        }
    }

    private boolean leads() {
        return leads(node, fitness);
    }

    private boolean leads(String name, NodeFitness of) {
        return !of.inRecovery() || spec.node(name).filter(ClusterSpec.Node::promotable).isPresent();
    }

    private String set(String name, String value) {
        String command = managedBy.setAdvice(name, value);
        return settings.get(name).now().equals(value)
                ? command
                : command + ", then " + restartAdvice();
    }

    /** Returns advice on restarting the node, or on what to do first if it would not start. */
    private String restartAdvice() {
        if (!settings.flaws().isEmpty()) {
            return "fix the errors in its configuration files before restarting it";
        }
        return managedBy == ManagedBy.PATRONI
                ? managedBy.restart(spec, node)
                : restartPrimaryFirstAdvice().orElseGet(() -> managedBy.restart(spec, node));
    }

    /**
     * Returns whether one of the node's limits would be below the primary's even after the
     * primary's restart.
     */
    private boolean isTooLow() {
        return nodes.values().stream()
                .filter(other -> !other.inRecovery())
                .map(NodeFitness::settings)
                .anyMatch(primary ->
                        Parameters.LIMITS.stream()
                                .anyMatch(name ->
                                        settings.next(name)
                                                < Math.min(primary.now(name), primary.next(name))));
    }

    /**
     * Returns advice to restart the primary first if a limit is being lowered, because a standby
     * does not start with a lower limit than its running primary.
     */
    private Optional<String> restartPrimaryFirstAdvice() {
        for (Map.Entry<String, NodeFitness> primary : nodes.entrySet()) {
            ServerSettings theirs = primary.getValue().settings();
            for (String name : Parameters.LIMITS) {
                if (!primary.getValue().inRecovery()
                        && theirs.next(name) < theirs.now(name)
                        && settings.next(name) < theirs.now(name)) {
                    return Optional.of(
                            "to lower %s, restart the primary %s first, and the standbys after it%s"
                                    .formatted(
                                            name,
                                            primary.getKey(),
                                            managedBy == ManagedBy.PGBATON
                                                    ? " (pgbaton hold keeps that from causing a failover)"
                                                    : ""));
                }
            }
        }
        return Optional.empty();
    }

    private void reportSetting(String setting, String text) {
        reported.add(setting);
        weak(text);
    }

    private void weak(String text) {
        found.add(ReadinessFinding.weak(node, text));
    }
}
