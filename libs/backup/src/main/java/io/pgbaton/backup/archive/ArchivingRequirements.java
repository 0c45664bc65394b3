package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks the settings and privileges that a node needs to archive WAL when it is the primary. A DBA
 * must correct any that are missing.
 */
public final class ArchivingRequirements {

    private static final String SETTINGS =
            """
            select current_setting('archive_mode') as mode,
                   (select pending_restart from pg_settings where name = 'archive_mode') as waits,
                   current_setting('archive_command') as command,
                   current_setting('wal_keep_size') = '0' as keeps,
                   has_parameter_privilege('pgbaton.archive', 'alter system')
                     and has_function_privilege('pg_switch_wal()', 'execute') as granted
            """;

    /** The command that restarts a cluster's nodes, for use in messages. */
    public static final String RESTART = "pgbaton restart";

    private ArchivingRequirements() {}

    /**
     * Returns one line for each unmet archiving requirement of each node, or an empty list if all
     * are met.
     *
     * @param spec a cluster with backups configured
     */
    public static List<String> unmetRequirements(
            NodeDialer dialer, ClusterSpec spec, Duration timeout) {
        String program = program(spec);
        List<String> needs = new ArrayList<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            try (Session session =
                    dialer.connect(node.address(), PrimaryServer.login(spec), timeout)) {
                unmetRequirements(session.query(SETTINGS, timeout), program)
                        .forEach(need -> needs.add(node.name() + ": " + need));
            } catch (NodeException e) {
                needs.add(node.name() + ": cannot check the archiving settings: " + e.getMessage());
            }
        }
        return needs;
    }

    /**
     * Checks that the primary is configured to archive WAL. Without archiving, a backup of it could
     * not be restored.
     *
     * @param spec a cluster with backups configured
     * @throws BackupException if the primary does not archive or does not respond
     */
    public static void require(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(primary).address(), PrimaryServer.login(spec), timeout)) {
            String blocker = archivingBlocker(session, spec, primary, RESTART, timeout);
            if (blocker != null) {
                throw new BackupException(blocker);
            }
        } catch (NodeException e) {
            throw new BackupException("cannot query the primary: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the setting that prevents the primary from archiving and how to correct it, or null
     * if archiving is configured.
     *
     * @param restart the instruction for restarting the node, included in the message
     */
    static @Nullable String archivingBlocker(
            Session session, ClusterSpec spec, String primary, String restart, Duration timeout)
            throws NodeException {
        Rows settings = session.query(SETTINGS, timeout);
        if (isArchivingOff(settings)) {
            return archiveModeHint(settings, " on " + primary, restart);
        }
        String program = program(spec);
        return usesArchiveWrapper(settings, program)
                ? null
                : "archive_command on %s does not run %s through pgbaton-archive; correct it (docs/operate/backups.md)"
                        .formatted(primary, program);
    }

    /** Returns the unmet archiving requirements in one node's settings. */
    private static List<String> unmetRequirements(Rows settings, String program) {
        List<String> needs = new ArrayList<>();
        if (settings.isTrue(0, "waits") || !"on".equals(settings.get(0, "mode"))) {
            needs.add(archiveModeHint(settings, "", RESTART));
        }
        // While archive_mode is off, PostgreSQL does not show archive_command.
        if (!isArchivingOff(settings) && !usesArchiveWrapper(settings, program)) {
            needs.add(
                    "archive_command does not run "
                            + program
                            + " through pgbaton-archive, which prevents two nodes from archiving"
                            + " at the same time");
        }
        if (settings.isTrue(0, "keeps")) {
            needs.add(
                    "wal_keep_size is 0, so a new primary could not archive the WAL that a failed primary had not archived yet;"
                            + " set it to a few hundred MB");
        }
        if (!settings.isTrue(0, "granted")) {
            needs.add(
                    "the control role lacks the privileges needed for backups (docs/install/roles.md)");
        }
        return needs;
    }

    private static String program(ClusterSpec spec) {
        return BackupTool.of(Objects.requireNonNull(spec.backup())).program();
    }

    /** Returns instructions for enabling {@code archive_mode}. */
    private static String archiveModeHint(Rows settings, String where, String restart) {
        return (settings.isTrue(0, "waits")
                        ? "a change of archive_mode requires a restart" + where + ": "
                        : "archive_mode is not enabled" + where + "; set it, then: ")
                + restart;
    }

    private static boolean isArchivingOff(Rows settings) {
        return "off".equals(settings.get(0, "mode"));
    }

    /**
     * Returns whether {@code archive_command} runs the backup tool through {@code pgbaton-archive}.
     */
    private static boolean usesArchiveWrapper(Rows settings, String program) {
        String command = settings.text(0, "command");
        return command.contains("pgbaton-archive") && command.contains(program);
    }
}
