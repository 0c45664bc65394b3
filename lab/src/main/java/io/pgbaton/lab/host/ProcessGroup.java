package io.pgbaton.lab.host;

import java.nio.file.Path;
import java.util.List;

/** Processes that are killed or suspended together, such as those of one simulated host. */
public sealed interface ProcessGroup permits Cgroup, ProcessTree {

    /**
     * Returns a shell command that prints the line of a process in {@link #members}.
     *
     * @param pid a shell expression for the process id
     */
    static String memberLine(String pid) {
        return Machine.privileged() ? "echo " + pid : ProcessTree.memberLine(pid);
    }

    /** Creates the group if it does not exist. */
    ProcessGroup create();

    ProcessGroup child(String name);

    /** Returns the file to which a process appends its {@link #memberLine} to join the group. */
    Path members();

    /** Sends SIGKILL to all processes in this group and the groups below it, even if frozen. */
    void kill();

    /** Suspends the processes. Their connections stay open. */
    void freeze();

    void thaw();

    boolean frozen();

    /** Returns whether this group or one below it contains a live process. */
    boolean populated();

    /** Returns the processes in this group, excluding those in the groups below it. */
    List<Long> pids();

    /** Deletes this group and those below it, which must contain no processes. */
    void remove();
}
