package io.pgbaton.operations.adoption;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A PostgreSQL release.
 *
 * @param number the version in the format of {@code server_version_num}
 */
public record ServerVersion(int number) {

    /**
     * The minor release of May 2025 for each major version. In earlier releases, a server that has
     * just started ignores {@code synchronous_standby_names} until its checkpointer has run.
     */
    private static final Map<Integer, Integer> SYNCHRONOUS_COMMIT_FIXED =
            Map.of(14, 18, 15, 13, 16, 9, 17, 5);

    private static final int MAJOR = 10_000;

    /**
     * The first major version on which a role other than a superuser can run {@code ALTER SYSTEM}.
     */
    public static final int OLDEST_MAJOR = 15;

    private static final int NEWEST_TESTED_MAJOR = 19;

    public int major() {
        return number / MAJOR;
    }

    /** Returns whether pgbaton can manage this major version. */
    public boolean isSupportedMajor() {
        return major() >= OLDEST_MAJOR;
    }

    /**
     * Returns a warning for each high-availability feature that this major version lacks, or
     * because it is untested.
     */
    public List<String> limitations() {
        List<String> warnings = new ArrayList<>();
        if (major() < 17) {
            warnings.add(
                    "PostgreSQL %d has no failover slots: logical replication slots are lost in a failover or switchover (docs/start/support.md)"
                            .formatted(major()));
        }
        if (major() < 16) {
            warnings.add(
                    "PostgreSQL %d cannot reserve a connection for pgbaton: a standby that has reached max_connections can block a failover, so limit the clients' connections (docs/start/support.md)"
                            .formatted(major()));
        }
        if (major() > NEWEST_TESTED_MAJOR) {
            warnings.add(
                    "PostgreSQL %d is untested: this release of pgbaton supports %d to %d (docs/start/support.md)"
                            .formatted(major(), OLDEST_MAJOR, NEWEST_TESTED_MAJOR));
        }
        return warnings;
    }

    /**
     * Returns the release to update to, if this release can acknowledge a commit without a
     * synchronous standby just after startup.
     */
    public Optional<ServerVersion> synchronousCommitFix() {
        int major = major();
        int fixed = SYNCHRONOUS_COMMIT_FIXED.getOrDefault(major, 0);
        return number % MAJOR < fixed
                ? Optional.of(new ServerVersion(major * MAJOR + fixed))
                : Optional.empty();
    }

    /**
     * Describes the defect of {@link #synchronousCommitFix} and its remedy, as a clause that
     * follows a node's name. Returns empty if this release has the fix.
     */
    public Optional<String> synchronousCommitDefect() {
        return synchronousCommitFix()
                .map(fix ->
                        "runs PostgreSQL %s, which can acknowledge commits without a standby just after startup, so a failover can lose them: update it to %s or later"
                                .formatted(this, fix));
    }

    @Override
    public String toString() {
        return major() + "." + number % MAJOR;
    }
}
