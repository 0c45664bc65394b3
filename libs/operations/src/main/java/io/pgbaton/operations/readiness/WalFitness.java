package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.SlotInvalidation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds WAL that a node retains for consumers that may never read it, which would eventually fill
 * its disk and stop the server. Performs no I/O.
 */
final class WalFitness {

    /**
     * The amount of WAL that an inactive slot may retain without a warning. A consumer that is
     * merely restarting leaves less behind.
     */
    private static final long INACTIVE_SLOT_BYTES = 256L << 20;

    /**
     * Matches the slots of a major upgrade, which have no consumer for as long as it takes to copy
     * the data to the new servers.
     */
    private static final Pattern UPGRADE = Pattern.compile("pgbaton_(upgrade|back)_");

    private final ManagedBy managedBy;
    private final ClusterSpec spec;
    private final String node;
    private final WalRetention wal;
    private final ServerSettings settings;

    private WalFitness(
            ManagedBy managedBy,
            ClusterSpec spec,
            String node,
            WalRetention wal,
            ServerSettings settings) {
        this.managedBy = managedBy;
        this.spec = spec;
        this.node = node;
        this.wal = wal;
        this.settings = settings;
    }

    static List<ReadinessFinding> of(
            ManagedBy managedBy,
            ClusterSpec spec,
            String node,
            WalRetention wal,
            ServerSettings settings) {
        return new WalFitness(managedBy, spec, node, wal, settings).defects();
    }

    /**
     * Counts the slots of running delayed standbys as active. After a failover or switchover such a
     * standby does not stream for the length of its delay, although it is not down.
     */
    static WalRetention withDelayedSlotsActive(WalRetention wal, Map<String, NodeFitness> nodes) {
        String delayed =
                nodes.entrySet().stream()
                        .filter(node ->
                                node.getValue().inRecovery()
                                        && !node.getValue().wal().equals(WalRetention.UNKNOWN))
                        .filter(node ->
                                !node.getValue()
                                        .settings()
                                        .time("recovery_min_apply_delay")
                                        .isZero())
                        .map(node -> SlotNames.suffix(node.getKey()))
                        .collect(Collectors.joining("|", "pgbaton_(\\d+|delayed)_(", ")"));
        List<WalRetention.Slot> slots =
                wal.slots().stream()
                        .map(slot ->
                                slot.name().matches(delayed)
                                                && List.of("reserved", "extended")
                                                        .contains(slot.status())
                                        ? new WalRetention.Slot(
                                                slot.name(),
                                                true,
                                                slot.kept(),
                                                null,
                                                slot.status(),
                                                null)
                                        : slot)
                        .toList();
        return new WalRetention(wal.size(), slots, wal.unarchived());
    }

    private List<ReadinessFinding> defects() {
        List<ReadinessFinding> found = new ArrayList<>();
        for (WalRetention.Slot slot : wal.slots()) {
            describeSlot(slot).ifPresent(text -> found.add(ReadinessFinding.weak(node, text)));
        }
        if (wal.size() > warningThreshold() && found.isEmpty()) {
            found.add(
                    ReadinessFinding.weak(node, "pg_wal holds " + megabytes(wal.size()) + cause()));
        }
        return found;
    }

    /**
     * Returns the WAL size above which to warn. It is well above the server's own settings, which
     * are not hard limits.
     */
    private long warningThreshold() {
        long wanted = settings.bytes("max_wal_size") + settings.bytes("wal_keep_size");
        return Math.max(2 * wanted, wanted + INACTIVE_SLOT_BYTES);
    }

    private Optional<String> describeSlot(WalRetention.Slot slot) {
        Optional<String> standby = nodeOfSlot(slot.name());
        if (standby.isPresent() && !slot.active()) {
            Optional<String> gone = removedWalMessage(standby.get(), slot);
            if (gone.isPresent()) {
                return gone;
            }
        }
        boolean upgrade = UPGRADE.matcher(slot.name()).lookingAt();
        boolean archive = slot.name().equals(SlotNames.ARCHIVE);
        if (slot.kept()
                <= (slot.active() || upgrade || archive
                        ? warningThreshold()
                        : INACTIVE_SLOT_BYTES)) {
            return Optional.empty();
        }
        String keeps = "retains " + megabytes(slot.kept()) + " of WAL for ";
        String bound = describeRetentionLimit();
        if (standby.isPresent()) {
            return Optional.of(
                    slot.active()
                            ? keeps + standby.get() + ", which is lagging" + bound
                            : "%s%s, which has been disconnected%s%s: start it%s"
                                    .formatted(
                                            keeps,
                                            standby.get(),
                                            since(slot.idleSince()),
                                            bound,
                                            managedBy == ManagedBy.PGBATON
                                                    ? ", or remove it from the cluster file"
                                                    : ""));
        }
        if (archive) {
            return Optional.of(
                    keeps
                            + "the WAL archive, which is behind"
                            + bound
                            + ": check the primary's archiver");
        }
        if (upgrade) {
            return Optional.of(
                    keeps
                            + "the major upgrade"
                            + bound
                            + ": see pgbaton major-upgrade status, and cancel the upgrade if disk space runs out");
        }
        String drop = "select pg_drop_replication_slot('" + slot.name().replace("'", "''") + "')";
        return Optional.of(
                slot.active()
                        ? "%sthe replication slot %s, whose consumer is connected but confirms nothing%s: restart that consumer"
                                .formatted(keeps, slot.name(), bound)
                        : "%sthe replication slot %s, which has been inactive%s%s: if it is no longer needed, %s"
                                .formatted(
                                        keeps, slot.name(), since(slot.idleSince()), bound, drop));
    }

    /**
     * Returns a message if WAL that an inactive standby needs has been removed, or is about to be.
     */
    private Optional<String> removedWalMessage(String standby, WalRetention.Slot slot) {
        return switch (slot.status()) {
            case "lost" ->
                    Optional.of(
                            "has invalidated the slot that retained the WAL that %s needs (%s): without a restore_command, %s"
                                    .formatted(
                                            standby,
                                            SlotInvalidation.cause(slot.invalidation()),
                                            managedBy.recloneAdvice(spec, standby)));
            case "unreserved" ->
                    Optional.of(
                            "is about to remove WAL that %s needs (max_slot_wal_keep_size): start that standby now"
                                    .formatted(standby));
            default -> Optional.empty();
        };
    }

    /** Returns a clause that says how far the retained WAL can grow. */
    private String describeRetentionLimit() {
        long most = settings.bytes("max_slot_wal_keep_size");
        return most < 0
                ? "; this can grow until the disk is full (max_slot_wal_keep_size is not set)"
                : "; this can grow to " + megabytes(most) + " (max_slot_wal_keep_size)";
    }

    private String cause() {
        Instant since = wal.unarchived();
        return since == null
                ? ", far more than max_wal_size: check archive_command, whether checkpoints complete, and the disk"
                : ", and"
                        + since(since)
                        + " no segment could be archived: fix archive_command;"
                        + " see the server log for the errors";
    }

    /**
     * Returns the node that a slot belongs to, recognizing pgbaton's slots of any epoch and
     * Patroni's slots.
     */
    private Optional<String> nodeOfSlot(String slot) {
        Sites sites = spec.sites();
        if (sites != null && slot.equals(SlotNames.OTHER_SITE)) {
            return Optional.of("a node of site " + sites.other());
        }
        String prefix =
                managedBy == ManagedBy.PGBATON ? "pgbaton_(\\d+|delayed)_" : "(pgbaton_\\d+_)?";
        return spec.allNodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(name -> slot.matches(prefix + SlotNames.suffix(name)))
                .findFirst();
    }

    private static String since(@Nullable Instant instant) {
        return instant == null ? "" : " since " + instant.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
    }
}
