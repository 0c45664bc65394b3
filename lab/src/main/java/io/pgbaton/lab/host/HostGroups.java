package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The process groups of one lab run: one for each host, one for the supervisors, which reap a
 * host's orphaned processes and so must survive it, and one for the process that keeps the network
 * namespace alive. They are cgroups, or process trees in a lab without privileges.
 */
public final class HostGroups {
    private static final String ROOT = "pgbaton-lab";
    private static final String HOST = "host-";
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final String run;
    private final ProcessGroup all;

    public HostGroups(RunFolder run) {
        this.run = run.name();
        this.all =
                Machine.privileged()
                        ? allLabs().child(run.name())
                        : new ProcessTree(run.folder().resolve("groups"));
    }

    public ProcessGroup host(String name) {
        return all.child(HOST + name);
    }

    /** Returns the cgroup of a host in a lab with privileges. */
    public Cgroup cgroup(String host) {
        return allLabs().child(run).child(HOST + host);
    }

    public ProcessGroup supervisors() {
        return all.child("supervisors");
    }

    /**
     * Returns the group of the process that holds the network namespace. The entry script finds it
     * by this name, and joins that namespace.
     */
    public ProcessGroup network() {
        return all.child("network");
    }

    /** Returns the path that identifies a host to {@code iptables -m cgroup}. */
    public String matchPath(String host) {
        return mountPoint().relativize(cgroup(host).folder()).toString();
    }

    /** Returns whether any process of this run is still alive. */
    public boolean populated() {
        return all.populated();
    }

    /** Returns whether any process of any lab with privileges is still alive. */
    public boolean anyPopulated() {
        return Machine.privileged() && allLabs().populated();
    }

    /** Kills all processes of the run at once, and deletes its groups. */
    public void destroy() {
        all.kill();
        Await.until(
                "the processes of run " + run + " to exit", EXIT_TIMEOUT, () -> !all.populated());
        all.remove();
    }

    private static Cgroup allLabs() {
        return new Cgroup(mountPoint().resolve(ROOT));
    }

    private static Path mountPoint() {
        try {
            return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                    .map(line -> List.of(line.split(" ")))
                    .filter(fields -> fields.get(2).equals("cgroup2"))
                    .map(fields -> Path.of(fields.get(1)))
                    .findFirst()
                    .orElseThrow(() ->
                            new LabFailure(
                                    "no cgroup v2 hierarchy is mounted on this machine",
                                    "Mount one, for example:"
                                            + " mount -t cgroup2 none /sys/fs/cgroup/unified"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
