package io.pgbaton.operations.adoption;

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
     * Returns the release to update to, if this release can acknowledge a commit without a
     * synchronous standby just after startup.
     */
    public Optional<ServerVersion> synchronousCommitFix() {
        int major = number / MAJOR;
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
                .map(
                        fix ->
                                "runs PostgreSQL %s, which can acknowledge commits without a standby just after startup, so a failover can lose them: update it to %s or later"
                                        .formatted(this, fix));
    }

    @Override
    public String toString() {
        return number / MAJOR + "." + number % MAJOR;
    }
}
