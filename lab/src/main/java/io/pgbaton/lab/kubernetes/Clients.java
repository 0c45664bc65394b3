package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reads what the clients of lab/kubernetes/clients.yaml have logged. */
record Clients(Kubectl kubectl) {

    private static final int PER_NODE = 4;

    /**
     * One statement of a client.
     *
     * @param pool the address of the pool that the session last wrote through; "-" if none
     * @param detail the row's id, or the error
     */
    record Write(boolean acknowledged, String client, Instant at, String pool, String detail) {

        static Write parse(String line) {
            String[] command = line.split(" ", 5);
            long millis = new BigDecimal(command[2]).movePointRight(3).longValue();
            return new Write(
                    command[0].equals("kept"),
                    command[1],
                    Instant.ofEpochMilli(millis),
                    command[3],
                    command[4]);
        }

        /** Whether the client opens a new connection for each statement. */
        boolean reconnects() {
            return client.endsWith("/short");
        }
    }

    /** Returns the clients' manifest, which is written for a BatonCluster named orders. */
    static String manifest() {
        try {
            return Files.readString(Path.of("kubernetes/clients.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until all clients run and write. */
    void awaitStart() {
        kubectl.awaitRollout("daemonset/clients");
        awaitWrites(pods());
    }

    /** Returns the clients' pods, one for each node. */
    List<Pod> pods() {
        return kubectl.pods("app.kubernetes.io/name=clients");
    }

    /** Returns the clients' pods on all nodes but one. */
    List<Pod> podsOutside(String node) {
        return pods().stream().filter(pod -> !pod.node().equals(node)).toList();
    }

    /** Returns all statements of the clients in these pods. */
    List<Write> writes(List<Pod> pods) {
        return pods.stream().flatMap(pod -> read(pod, "--tail=-1").stream()).toList();
    }

    /** Returns the statements of about the last three seconds. */
    List<Write> latest(Pod pod) {
        return read(pod, "--tail=20");
    }

    /** Returns the statements of all clients that have failed since a time. */
    List<Write> failedSince(Instant since) {
        return writes(pods()).stream()
                .filter(write -> !write.acknowledged() && write.at().isAfter(since))
                .toList();
    }

    /** Waits until every client in these pods has had another write acknowledged. */
    void awaitWrites(List<Pod> pods) {
        for (Pod pod : pods) {
            await(pod, PER_NODE, write -> true);
        }
    }

    /** Waits until a write on a new connection is acknowledged in each pod. */
    void awaitNewConnections(List<Pod> pods) {
        for (Pod pod : pods) {
            await(pod, 1, Write::reconnects);
        }
    }

    private void await(Pod pod, int count, Predicate<Write> which) {
        Instant now = Instant.now();
        Kubectl.await(
                "the clients on " + pod.node() + " to write",
                () ->
                        latest(pod).stream()
                                        .filter(write ->
                                                write.acknowledged() && write.at().isAfter(now))
                                        .filter(which)
                                        .map(Write::client)
                                        .distinct()
                                        .count()
                                >= count);
    }

    /**
     * Returns the longest time between two acknowledged writes of a client that ended after a time.
     */
    static Duration longestGap(List<Write> writes, Instant since) {
        Map<String, Instant> previous = new HashMap<>();
        Duration longest = Duration.ZERO;
        for (Write write : writes) {
            Instant before = write.acknowledged() ? previous.put(write.client(), write.at()) : null;
            if (before != null && write.at().isAfter(since)) {
                Duration gap = Duration.between(before, write.at());
                longest = gap.compareTo(longest) > 0 ? gap : longest;
            }
        }
        return longest;
    }

    private List<Write> read(Pod pod, String tail) {
        return kubectl.run("logs", pod.name(), tail)
                .lines()
                .filter(line -> line.matches("(kept|failed) \\S+ [0-9.]+ \\S+ .+"))
                .map(Write::parse)
                .toList();
    }
}
