package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.cluster.SmallCluster;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.rest.FleetFailover;
import io.pgbaton.lab.rest.IdleUsage;
import io.pgbaton.lab.rest.RestMeasurement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code bench rest} command, which measures the resources used to manage one or more idle
 * clusters.
 */
@Command(
        name = "rest",
        mixinStandardHelpOptions = true,
        description = {
            "Measure the idle CPU and memory usage of pgbaton and the servers, then kill the",
            "primary's host under load. Each cluster has TLS, host names and a PgBouncer."
        })
final class RestCommand implements Callable<Integer> {
    private static final int MAX_CLUSTERS = 50;

    @Mixin private final LabOptions options = new LabOptions();

    @Option(
            names = "--clusters",
            paramLabel = "N",
            description = {
                "Number of clusters (default: 1). All but the first have small nodes.",
                "From 4, the cost of a further cluster is measured between N/2 and N."
            })
    private String clusters = "1";

    @Mixin private final JsonFile json = new JsonFile();

    @Override
    public Integer call() {
        int wanted = clusters();
        options.requireWhole("bench rest");
        options.requireSmall("bench rest");
        json.check();
        Labs.requireNone();
        try (Lab lab = options.startTrained(1, RestCommand::makeRealistic)) {
            lab.publish();
            options.adopt(lab);
            String services = BenchSetup.services(lab);
            Screen.show("services: " + services);
            List<RestResult> results = new ArrayList<>();
            List<SmallCluster> further = new ArrayList<>();
            for (int size : sizes(wanted)) {
                grow(lab, further, size);
                results.add(measure(lab, further));
            }
            FleetFailover.Result fleet = wanted > 1 ? failAll(lab, further, results) : null;
            json.write(() -> RestJson.write(lab.plan(), services, results, fleet));
            boolean succeeded = results.stream().allMatch(RestResult::good);
            if (!succeeded) {
                Screen.print(
                        "a measurement or failover failed; logs: "
                                + RunFolder.seenFromOutside(lab.run().logs()));
            }
            return succeeded ? 0 : 1;
        }
    }

    /**
     * Returns the numbers of clusters to measure. The first few clusters also give idle
     * coordinators work, which would overstate the cost of each further one.
     */
    static List<Integer> sizes(int wanted) {
        return IntStream.of(1, Math.max(1, wanted / 2), wanted).distinct().boxed().toList();
    }

    private static FleetFailover.Result failAll(
            Lab lab, List<SmallCluster> further, List<RestResult> results) {
        Screen.print("resource usage of each additional cluster:");
        RestTable.of(RestResult.eachFurther(results)).forEach(Screen::show);
        Health.await(lab);
        Duration slowest = FleetFailover.slowest(lab, further);
        Screen.print(
                "all %d primaries were killed at once: the slowest failover took %d ms"
                        .formatted(1 + further.size(), slowest.toMillis()));
        IdleUsage afterwards = new RestMeasurement(lab, further).takeAsItIs();
        Screen.print("resource usage afterwards, while the old primaries are still down");
        RestTable.of(afterwards.costs()).forEach(Screen::show);
        return new FleetFailover.Result(slowest, afterwards);
    }

    private static void makeRealistic(LabBuilder lab) {
        lab.with(LabPlan.Extra.TLS)
                .with(LabPlan.Extra.TLS_TO_NODES)
                .with(LabPlan.Extra.EQUAL_PRIORITIES)
                .names();
    }

    /** Returns the requested number of clusters, including the lab's main one. */
    private int clusters() {
        int number = clusters.matches("\\d{1,3}") ? Integer.parseInt(clusters) : 0;
        if (number < 1 || number > MAX_CLUSTERS) {
            throw new LabFailure(
                    "--clusters " + clusters + ": specify a number from 1 to " + MAX_CLUSTERS, "");
        }
        return number;
    }

    private static RestResult measure(Lab lab, List<SmallCluster> further) {
        Screen.print("waiting until the lab is idle, then measuring for a minute");
        IdleUsage rest = new RestMeasurement(lab, further).take();
        String clusters = rest.clusters() == 1 ? "1 cluster" : rest.clusters() + " clusters";
        Screen.print("idle resource usage with " + clusters);
        RestTable.of(rest.costs()).forEach(Screen::show);
        if (!rest.moved().isEmpty()) {
            Screen.print(
                    "the measurement is invalid, because the primary changed in "
                            + String.join(", ", rest.moved()));
        }
        DrillOutcome failover = BenchSeries.failOverFromHealth(lab);
        Screen.print(
                "the host of %s was killed: the write gap was %d ms, with %s"
                        .formatted(
                                failover.oldPrimary(),
                                failover.load().writeGap().toMillis(),
                                clusters));
        return new RestResult(rest, failover);
    }

    /** Starts further clusters until the lab has this many in all. */
    private static void grow(Lab lab, List<SmallCluster> further, int size) {
        long begin = System.nanoTime();
        for (int number = 2 + further.size(); number <= size; number++) {
            SmallCluster cluster = SmallCluster.of(number, lab.run());
            cluster.start(lab);
            further.add(cluster);
            Screen.detail(
                    "%-14s adopted after %.0f s"
                            .formatted(cluster.name(), (System.nanoTime() - begin) / 1e9));
        }
    }
}
