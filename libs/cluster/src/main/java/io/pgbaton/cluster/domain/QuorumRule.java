package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The quorum rule of one primary in one epoch: {@code ANY n} of the voters must acknowledge each
 * commit.
 *
 * <p>This class implements the arithmetic of I2 and I3. Any {@code n} of the {@code N} voters can
 * acknowledge a commit. A recovery that has revoked {@code N - n + 1} voters overlaps every such
 * set and leaves too few to acknowledge another commit. Requiring a majority as well ensures that
 * any two recoveries overlap.
 *
 * <p>With {@code n = 0}, replication is asynchronous and the primary acknowledges commits by
 * itself. Revoking voters then proves nothing, and a recovery requires only the majority. The
 * caller that starts such a recovery is responsible for the possible data loss.
 *
 * @param epoch the epoch that the rule belongs to
 * @param primary the node whose {@code synchronous_standby_names} the rule describes
 * @param voters the standbys listed in the rule; not empty, and without the primary
 * @param n how many voters must acknowledge a commit, at most the number of voters; 0 if commits do
 *     not wait
 */
public record QuorumRule(Epoch epoch, String primary, SortedSet<String> voters, int n) {

    public QuorumRule {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a quorum rule must have at least one voter");
        }
        if (voters.contains(primary)) {
            throw new IllegalArgumentException("the primary " + primary + " cannot be a voter");
        }
        if (n < 0 || n > voters.size()) {
            throw new IllegalArgumentException(
                    "ANY " + n + " of " + voters.size() + " voters is impossible");
        }
    }

    /**
     * Returns how many voters a recovery must revoke: max(N - n + 1, N/2 + 1), or only the majority
     * if n = 0 (I3).
     */
    public int revocationsNeeded() {
        int majority = voters.size() / 2 + 1;
        return synchronous() ? Math.max(voters.size() - n + 1, majority) : majority;
    }

    /** Returns whether commits wait for at least one standby. */
    public boolean synchronous() {
        return n > 0;
    }

    /**
     * Returns whether the revoked nodes include enough of this rule's voters to allow a promotion
     * (I3).
     */
    public boolean enoughRevoked(Collection<String> revoked) {
        return voters.stream().filter(revoked::contains).count() >= revocationsNeeded();
    }

    /**
     * Returns whether too few voters remain to acknowledge a commit when the given ones are cut off
     * from the primary. With n = 0, returns whether all voters are cut off.
     */
    public boolean cannotAcknowledgeWithout(Collection<String> cutOff) {
        return voters.stream().filter(v -> !cutOff.contains(v)).count() < Math.max(1, n);
    }

    /** Returns whether the given nodes include enough voters to acknowledge a commit. */
    public boolean acknowledgedBy(Collection<String> flushed) {
        return voters.stream().filter(flushed::contains).count() >= n;
    }

    /** Returns the value of {@code synchronous_standby_names} that enforces this quorum rule. */
    public StandbyNames standbyNames() {
        return synchronous() ? StandbyNames.any(n, voters) : StandbyNames.EMPTY;
    }

    @Override
    public String toString() {
        return "epoch "
                + epoch
                + ", "
                + primary
                + ", "
                + (synchronous() ? standbyNames() : "n = 0 of " + voters);
    }
}
