package io.pgbaton.lab.host;

import java.util.List;

/**
 * The scheduling priority of a server. All of the lab's servers share one machine's CPUs.
 *
 * <p>In the real-time class {@code SCHED_RR} (sched(7)), which corosync also uses, a server that
 * wakes up runs immediately instead of waiting for a busy process's time slice. The highest
 * priorities go to servers that all others wait for and that work only briefly. The kernel reserves
 * 5 % of the CPU time for all other processes. If the machine does not permit the class, a nice
 * value of -10 is used. A lab without privileges starts all servers with the normal priority.
 */
public enum Priority {
    /** The highest priority, for servers that all others wait for: etcd and PgBouncer. */
    AWAITED(4),
    /** The priority of PostgreSQL. */
    DATABASE(3),
    /**
     * The priority of the coordinators and configurators. Applied only after startup, because a
     * starting JVM would stall the clients for a second.
     */
    DECIDES(2, true),
    /** The priority of the health-monitors. Also applied only after startup. */
    OBSERVES(1, true),
    /** The normal priority, for all other processes. */
    USUAL(0);

    private final int rank;
    private final boolean onceSettled;

    Priority(int rank) {
        this(rank, false);
    }

    Priority(int rank, boolean onceSettled) {
        this.rank = rank;
        this.onceSettled = onceSettled;
    }

    int rank() {
        return rank;
    }

    /** Returns a script for {@code sh -c} that executes its arguments with this priority. */
    public String script() {
        return rank == 0 || !Machine.privileged()
                ? "exec \"$@\""
                : "if chrt --rr %d true 2>/dev/null; then exec %s\"$@\"; fi;"
                                .formatted(rank, onceSettled ? "" : "chrt --rr " + rank + " ")
                        + " exec nice -n -10 \"$@\"";
    }

    /**
     * Applies the final priority to a server that has finished starting. A JVM's JIT compiler
     * threads get the idle class: their work only benefits later requests, and on a dedicated host
     * they would have their own CPU.
     */
    public void settled(long pid) {
        for (Threads.Thread thread : Threads.of(pid)) {
            if (thread.compiles()) {
                Threads.idle(thread.id());
            } else if (onceSettled) {
                Threads.rank(thread.id(), rank);
            }
        }
    }

    /** Applies this priority to the calling thread, which must be a platform thread. */
    public void take() {
        Threads.rank(Threads.CALLER, rank);
    }

    /** Returns the prefix that makes a command run with this priority. */
    List<String> words() {
        return rank == 0 ? List.of() : List.of("sh", "-c", script(), "-");
    }
}
