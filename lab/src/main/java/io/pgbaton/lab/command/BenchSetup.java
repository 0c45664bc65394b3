package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.drill.BusyLoad;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The conditions under which a benchmark's figures were measured.
 *
 * @param services {@code jvm}, {@code native}, or {@code mixed}
 * @param dnsDown whether servers were declared by host name, and DNS did not answer
 * @param busy whether pgbench ran, on nodes with production settings
 * @param longTransactions whether further clients ran transactions of several seconds
 * @param silenceMillis the cluster's {@code failover.silence}
 * @param walReceiverTimeoutMillis the nodes' {@code wal_receiver_timeout}
 */
record BenchSetup(
        BenchFailure failure,
        String services,
        boolean dnsDown,
        boolean busy,
        boolean longTransactions,
        long silenceMillis,
        long walReceiverTimeoutMillis) {

    /** Returns how a lab's services run: {@code jvm}, {@code native}, or {@code mixed}. */
    static String services(Lab lab) {
        Set<String> forms =
                lab.plan().services().stream()
                        .map(LabPlan.Service::kind)
                        .map(kind -> lab.runsNative(kind) ? "native" : "jvm")
                        .collect(Collectors.toSet());
        return forms.size() == 1 ? forms.iterator().next() : "mixed";
    }

    /** Returns the lines that are printed above the figures. */
    List<String> lines() {
        String inserts =
                "%d inserts per second on %d connections"
                        .formatted(BenchSeries.PER_SECOND, BenchSeries.CONNECTIONS);
        return List.of(
                "failure:  %s (%s)".formatted(failure.key(), failure.description()),
                "DNS:      " + (dnsDown ? "down, servers are declared by host name" : "not used"),
                "services: " + services,
                "load:     "
                        + (busy
                                ? "%s, and pgbench at full speed (%d clients, scale %d)"
                                        .formatted(inserts, BusyLoad.CLIENTS, BusyLoad.SCALE)
                                : inserts)
                        + (longTransactions ? ", with some transactions of 3 to 5 s" : ""),
                "settings: failover.silence %d ms, wal_receiver_timeout %d ms, %s"
                        .formatted(
                                silenceMillis,
                                walReceiverTimeoutMillis,
                                busy ? "production profile" : "1 MB WAL segments"));
    }
}
