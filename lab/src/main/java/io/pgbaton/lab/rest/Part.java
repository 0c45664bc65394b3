package io.pgbaton.lab.rest;

import io.pgbaton.lab.host.Cgroup;
import io.pgbaton.lab.host.ProcessMemory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * All servers of one kind, whose resource usage is measured together.
 *
 * @param name the component's name, such as health-monitor, etcd or PostgreSQL
 * @param hosts the cgroups of their hosts
 */
record Part(String name, List<Cgroup> hosts) {

    /** Returns the total CPU time that the servers have used. */
    Duration processorTime() {
        return hosts.stream().map(Cgroup::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Returns the servers' CPU usage over a time window, and their current memory usage.
     *
     * @param used the CPU time used during the window
     */
    Cost cost(Duration used, Duration window) {
        List<ProcessMemory> processes =
                hosts.stream()
                        .flatMap(host -> host.pids().stream())
                        .map(ProcessMemory::of)
                        .flatMap(Optional::stream)
                        .toList();
        return new Cost(
                name,
                100.0 * used.toNanos() / window.toNanos(),
                processes.stream().mapToLong(ProcessMemory::proportional).sum() / 1024.0,
                processes.stream().mapToLong(ProcessMemory::largest).max().orElse(0) / 1024.0);
    }
}
