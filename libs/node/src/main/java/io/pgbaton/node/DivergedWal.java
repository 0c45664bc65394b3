package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.operations.rejoin.Preparation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts the WAL that an old primary wrote past the fork of the epoch that replaced it. No other
 * node has this WAL, and a rewind removes it. The count is based on the output of {@code
 * pg_waldump}.
 */
final class DivergedWal {

    /** A line of pg_waldump (PostgreSQL, pg_waldump.c, XLogDumpDisplayRecord). */
    private static final Pattern RECORD =
            Pattern.compile(
                    "rmgr: (\\S+)\\s+len \\(rec/tot\\):\\s*\\d+/\\s*(\\d+), tx:.*?"
                            + ", lsn: ([0-9A-F]+/[0-9A-F]+), prev [^,]+, desc: (.*)");

    /** Records begin at multiples of this many bytes (MAXALIGN). */
    private static final long RECORD_ALIGNMENT = 8;

    private Lsn to;
    private long transactions;

    private DivergedWal(Lsn from) {
        this.to = from;
    }

    /**
     * Returns the forks in the timeline history that the node is to follow: that of each sealed
     * epoch, and that of the {@code followed} epoch even if it is not sealed.
     */
    static List<Fork> forks(Preparation.EtcdState known, Epoch followed) {
        List<Journal> journals = new ArrayList<>();
        for (EpochRecord record : known.epochs()) {
            Journal ended = record.journal();
            if (record.outcome() == EpochRecord.Outcome.SEALED && ended != null) {
                journals.add(ended);
            }
        }
        Journal newest = known.journal();
        if (newest != null && newest.epoch().equals(followed)) {
            journals.add(newest);
        }
        List<Fork> forks = new ArrayList<>();
        for (Journal journal : journals) {
            Journal.Candidate candidate = journal.candidate();
            if (candidate != null) {
                forks.add(candidate.fork());
            }
        }
        return forks;
    }

    /**
     * Returns the end of the last complete record before the fork from this timeline, or empty if
     * there is no such fork.
     */
    static Optional<Lsn> endBeforeFork(int timeline, Collection<Fork> forks) {
        return forks.stream()
                .filter(fork -> fork.timeline() == timeline)
                .map(DivergedWal::end)
                .findFirst();
    }

    private static Lsn end(Fork fork) {
        Lsn replayed = fork.replayed();
        return replayed == null ? fork.lsn() : replayed;
    }

    /**
     * Counts the bytes and commits in the lines that {@code pg_waldump} printed, starting at {@code
     * from}.
     */
    static Rejoin.Lost count(int timeline, Lsn from, Stream<String> lines) {
        DivergedWal tail = new DivergedWal(from);
        lines.forEach(tail::line);
        return new Rejoin.Lost(timeline, from, tail.to, tail.transactions);
    }

    /**
     * Returns whether an error message of {@code pg_waldump} only means that the end of WAL was
     * reached.
     */
    static boolean isEndOfWal(String error) {
        return error.contains("error in WAL record at")
                || error.contains("could not find a valid record after");
    }

    private void line(String line) {
        Matcher record = RECORD.matcher(line);
        if (!record.matches()) {
            return;
        }
        long length = Long.parseLong(record.group(2));
        long end =
                Lsn.parse(record.group(3)).bytes()
                        + (length + RECORD_ALIGNMENT - 1) / RECORD_ALIGNMENT * RECORD_ALIGNMENT;
        to = to.max(new Lsn(end));
        if (record.group(1).equals("Transaction") && record.group(4).startsWith("COMMIT")) {
            transactions++;
        }
    }
}
