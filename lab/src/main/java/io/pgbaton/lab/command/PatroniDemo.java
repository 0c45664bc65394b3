package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.host.RunFolder;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Runs the demo on a common stack: clients, PgBouncer, pgpool-II, and nodes managed by Patroni.
 * Performs a switchover while the clients write, then kills the primary's host.
 */
final class PatroniDemo {

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);
    private static final int CONNECTIONS = 4;
    private static final int PER_SECOND = 200;

    private PatroniDemo() {}

    /** Starts the lab. */
    static Lab start(LabOptions options) {
        long begin = System.nanoTime();
        Screen.print(
                "starting 3 Patroni nodes, pgpool-II, PgBouncer, 3 etcd members, Kafka, 9 services");
        Lab lab =
                options.versioned(
                                Lab.builder()
                                        .everything()
                                        .gateways(1)
                                        .with(Extra.PATRONI)
                                        .with(Extra.PGPOOL)
                                        .with(Extra.PGBOUNCER_VIA_PGPOOL)
                                        .training(true)
                                        .progress(Screen::detail))
                        .start();
        Screen.print("all ready after %.1f s".formatted((System.nanoTime() - begin) / 1e9));
        return lab;
    }

    /** Runs the demo, and returns whether both the switchover and the failover succeeded. */
    static boolean run(Lab lab) throws InterruptedException {
        Screen.print("pgbaton apply -f cluster.yaml");
        LabAdoption.adopt(lab, "0s");
        Screen.show(LabAdoption.cli(lab, "status"));
        Screen.print("waiting for the newly started JVMs to become idle");
        lab.settle(SETTLE_TIMEOUT);
        boolean moved =
                drill(
                        lab,
                        "pgbaton switchover, while clients write",
                        SwitchoverOrder::carryOut,
                        EventPrinter::ofSwitchover);
        boolean failedOver =
                drill(lab, "killing the primary's host", Lab::kill, EventPrinter::ofFailover);
        Screen.show(LabAdoption.cli(lab, "status"));
        return moved && failedOver;
    }

    private static boolean drill(
            Lab lab, String what, FailoverDrill.Trigger trigger, Supplier<EventPrinter> printers)
            throws InterruptedException {
        Screen.print(what);
        try (FailoverDrill drill = new FailoverDrill(lab, CONNECTIONS, PER_SECOND, trigger)) {
            DrillOutcome outcome;
            try (EventPrinter printer = printers.get()) {
                outcome = drill.run(printer);
            }
            Summary.print(outcome, RunFolder.seenFromOutside(lab.run().logs()));
            return outcome.good();
        }
    }
}
