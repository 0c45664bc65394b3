package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The cgroups of one lab run: one for each host, one for the supervisors, which reap a host's
 * orphaned processes and so must survive it, and one for the process that keeps the network
 * namespace alive.
 */
public final class RunCgroups {
    private static final String ROOT = "pgbaton-lab";
    private static final Duration DEATH = Duration.ofSeconds(10);

    private final Path mount;
    private final String run;
    private final Cgroup all;

    public RunCgroups(String run) {
        this.mount = mountPoint();
        this.run = run;
        this.all = new Cgroup(mount.resolve(ROOT).resolve(run));
    }

    public Cgroup host(String name) {
        return all.child("host-" + name);
    }

    public Cgroup supervisors() {
        return all.child("supervisors");
    }

    /**
     * Returns the cgroup of the process that holds the network namespace. The entry script finds it
     * by this name, and joins that namespace.
     */
    public Cgroup network() {
        return all.child("network");
    }

    /** Returns the path that identifies a host to {@code iptables -m cgroup}. */
    public String matchPath(String host) {
        return mount.relativize(host(host).folder()).toString();
    }

    /** Returns whether any process of this run is still alive. */
    public boolean populated() {
        return all.populated();
    }

    /** Returns whether any process of any lab on this machine is still alive. */
    public boolean anyPopulated() {
        return new Cgroup(mount.resolve(ROOT)).populated();
    }

    /** Kills all processes of the run at once, and deletes its cgroups. */
    public void destroy() {
        all.kill();
        Await.until("the processes of run " + run + " to exit", DEATH, () -> !all.populated());
        all.remove();
    }

    private static Path mountPoint() {
        try {
            return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                    .map(line -> List.of(line.split(" ")))
                    .filter(fields -> fields.get(2).equals("cgroup2"))
                    .map(fields -> Path.of(fields.get(1)))
                    .findFirst()
                    .orElseThrow(
                            () ->
                                    new LabFailure(
                                            "no cgroup v2 hierarchy is mounted on this machine",
                                            "Mount one, for example:"
                                                    + " mount -t cgroup2 none /sys/fs/cgroup/unified"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
