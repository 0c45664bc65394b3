package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;

/**
 * The data of a stopped standby that may be delayed or paused. It may have received WAL past a fork
 * without replaying it, and can then still follow the new primary (docs/design/failover.md, "Held
 * standbys").
 */
record HeldData(String node, DataDirectory directory, PostgresTools tools) {

    private static final String AUTO_CONF = "postgresql.auto.conf";

    /**
     * Returns whether this is a standby that may be delayed or paused: it is not promotable, has a
     * pause mark in {@code primary_slot_name}, or sets {@code recovery_min_apply_delay}.
     */
    boolean mayBeHeld(ClusterSpec spec) {
        if (!directory.isStandby()
                || !Files.exists(directory.data().resolve("global/pg_control"))) {
            return false;
        }
        String mark = String.valueOf(autoConf().get("primary_slot_name"));
        return !spec.nodeOrThrow(node).promotable()
                || List.of(SlotNames.KEEP_PAUSE, SlotNames.PAST_FORK).contains(mark)
                || SeparateConfiguration.setting(
                                "recovery_min_apply_delay", directory.data(), tools)
                        .matches("[1-9]\\d*");
    }

    /**
     * Returns whether this is a possibly held standby that is listed for re-cloning only because it
     * might have followed an abandoned promotion. A held standby rarely has, so the decider must
     * compare it with the primary first.
     */
    boolean isOnlySuspected(ClusterSpec spec, Preparation.EtcdState known) {
        List<EpochRecord> records =
                known.epochs().stream().filter(epoch -> epoch.toReclone().contains(node)).toList();
        return !records.isEmpty()
                && records.stream()
                        .allMatch(epoch -> epoch.outcome() == EpochRecord.Outcome.ABANDONED)
                && mayBeHeld(spec);
    }

    /**
     * Sets aside the standby's WAL past the forks of the sealed epochs, if none of it has reached
     * the data files, and records that check. The caller holds the directory's lock.
     *
     * @param report receives a line for the operator if there was such WAL
     */
    void cutAtForks(Preparation.EtcdState known, Consumer<String> report) {
        Path data = directory.data();
        ControlFile control = tools.tryReadControlFile(data).orElse(null);
        List<Fork> forks = DivergedWal.forks(known, Epoch.NONE);
        Topology topology = known.topology();
        if (control == null
                || topology == null
                || control.timeline() >= topology.timeline()
                || !control.state().contains("recovery")
                || Files.exists(data.resolve("backup_label"))
                || DivergedWal.endBeforeFork(control.timeline(), forks)
                        .filter(fork -> fork.atLeast(control.applied()))
                        .isEmpty()) {
            return;
        }
        directory.requireStopped();
        try {
            int timeline = control.timeline();
            Lsn fork = DivergedWal.endBeforeFork(timeline, forks).orElseThrow();
            Path wal = data.resolve("pg_wal");
            if (new WalTail(wal).cut(timeline, fork)) {
                report.accept(
                        "has unreplayed WAL past the fork at %s on timeline %s; it was moved to %s/*.past-fork, which you may delete"
                                .formatted(fork, timeline, wal));
            }
            record(timeline);
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot set aside the WAL of "
                            + data
                            + " past the fork: "
                            + e
                            + "; run this again",
                    e);
        }
    }

    private void record(int timeline) throws IOException {
        AutoConf conf = autoConf();
        if (!String.valueOf(timeline).equals(conf.get(Fork.CHECKED))) {
            conf.set(Fork.CHECKED, String.valueOf(timeline));
            Path next = directory.data().resolve(AUTO_CONF + ".tmp");
            DataFiles.writeAndSync(next, conf.content());
            Files.move(next, directory.data().resolve(AUTO_CONF), StandardCopyOption.ATOMIC_MOVE);
            DataFiles.sync(directory.data());
        }
    }

    private AutoConf autoConf() {
        return DataFiles.readAutoConf(directory.data());
    }
}
