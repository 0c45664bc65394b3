package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.PostgresPrograms;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options shared by the commands that start a lab. */
final class LabOptions {
    @Option(
            names = "--nodes",
            paramLabel = "3|4",
            description = "Number of PostgreSQL nodes (default: 3).")
    private int nodes = 3;

    @Option(names = "--colocated", description = "Run the etcd members on the database hosts.")
    private boolean colocated;

    @Option(
            names = "--no-services",
            description = "Start only the servers, without pgbaton's services.")
    private boolean withoutServices;

    @Option(
            names = "--tls",
            description =
                    "Create certificates for all hosts, and require authentication for etcd and Kafka.")
    private boolean tls;

    @Option(
            names = "--regions",
            paramLabel = "80ms",
            converter = Milliseconds.class,
            description = "Simulate three regions with this round-trip time between them.")
    private int roundTrip;

    @Option(
            names = {"--busy", "--pgbench"},
            description =
                    "Use production settings, archive the WAL, and load pgbench's tables at scale 100. bench and chaos also run pgbench.")
    private boolean busy;

    @Option(
            names = "--long-transactions",
            description = "Like --busy, with three more clients whose transactions take 3 to 5 s.")
    private boolean longTransactions;

    @Option(
            names = "--postgres",
            paramLabel = "15|16|17|18|19",
            description = "PostgreSQL major version (default: 17).")
    private int postgres = PostgresPrograms.DEFAULT_VERSION;

    /**
     * Configures a lab for the requested PostgreSQL version.
     *
     * @throws LabFailure if that version is not supported
     */
    LabBuilder versioned(LabBuilder builder) {
        if (postgres < PostgresPrograms.OLDEST || postgres > PostgresPrograms.NEWEST) {
            throw new LabFailure(
                    "--postgres " + postgres + " is not supported",
                    "Specify 15, 16, 17, 18 or 19.");
        }
        return builder.postgres(postgres);
    }

    /** Returns the options of {@code --busy} alone. */
    static LabOptions busyLab() {
        LabOptions options = new LabOptions();
        options.busy = true;
        return options;
    }

    /** Returns the major version of PostgreSQL. */
    int postgres() {
        return postgres;
    }

    /** Returns the number of PostgreSQL nodes. */
    int nodes() {
        return nodes;
    }

    /**
     * Returns whether the default layout is used: all services, each server on its own host, and no
     * regions.
     */
    private boolean whole() {
        return !colocated && !withoutServices && roundTrip == 0;
    }

    /** Returns whether the default layout is used, without TLS. */
    boolean plain() {
        return whole() && !tls;
    }

    /** Returns whether the lab has production settings. */
    boolean busy() {
        return busy || longTransactions;
    }

    /** Returns the options that select the production profile, each with a leading space. */
    String busyOptions() {
        return (busy ? " --busy" : "") + (longTransactions ? " --long-transactions" : "");
    }

    /**
     * Requires the small settings, for commands that cannot use the production profile.
     *
     * @throws LabFailure if {@code --busy} was given
     */
    void requireSmall(String command) {
        if (busy()) {
            throw new LabFailure(
                    command + " does not support the production profile",
                    "Omit" + busyOptions() + ".");
        }
    }

    /** Returns whether {@code --tls} was given. */
    boolean tls() {
        return tls;
    }

    /**
     * Requires the default layout: all services, each server on its own host, and no regions.
     *
     * @throws LabFailure if the options request another layout
     */
    void requireWhole(String command) {
        if (!whole()) {
            throw new LabFailure(
                    command + " needs pgbaton's services, dedicated etcd hosts, and no regions",
                    "Omit --colocated, --no-services and --regions.");
        }
    }

    /**
     * Requires pgbaton's services, for commands that demonstrate or measure them.
     *
     * @throws LabFailure if {@code --no-services} was given
     */
    void requireServices() {
        if (withoutServices) {
            throw new LabFailure(
                    "this command needs pgbaton's services, which perform the failover",
                    "Omit --no-services.");
        }
    }

    /**
     * Requires regions, for commands that simulate the loss of one.
     *
     * @throws LabFailure if {@code --regions} was not given
     */
    void requireRegions() {
        if (roundTrip == 0) {
            throw new LabFailure(
                    "simulating the loss of a region needs a lab with regions",
                    "Add --regions 80ms.");
        }
    }

    /**
     * Starts the requested lab for interactive use, printing each server as it becomes ready.
     *
     * @throws LabFailure if the options do not describe a valid lab
     */
    Lab start() {
        return start(1, _ -> {});
    }

    /** Starts the requested lab for a demo, which recording AOT caches would prolong by minutes. */
    Lab startWithoutTraining() {
        return start(1, builder -> builder.training(false));
    }

    private Lab start(int gateways, Consumer<LabBuilder> more) {
        if (nodes < 3 || nodes > 4) {
            throw new LabFailure(
                    "--nodes " + nodes + ": this command needs 3 or 4 PostgreSQL nodes",
                    "Specify 3 or 4.");
        }
        if (withoutServices) {
            requireSmall("--no-services");
        }
        long begin = System.nanoTime();
        Screen.print(
                "starting %d PostgreSQL nodes, 3 etcd members%s, Kafka, PgBouncer%s; data on %s"
                        .formatted(
                                nodes,
                                colocated ? " (on the database hosts)" : "",
                                withoutServices
                                        ? ""
                                        : ", " + (8 + gateways + (busy() ? 1 : 0)) + " services",
                                RunFolder.fileSystem()));
        var builder =
                Lab.builder()
                        .nodes(nodes)
                        .etcd(3)
                        .colocated(colocated)
                        .kafka(true)
                        .pgbouncer(true)
                        .regions(roundTrip)
                        .training(roundTrip == 0)
                        .progress(Screen::detail);
        if (tls) {
            builder.with(LabPlan.Extra.TLS);
        }
        if (busy()) {
            builder.busy();
        }
        if (longTransactions) {
            builder.with(LabPlan.Extra.LONG_TRANSACTIONS);
        }
        more.accept(builder);
        if (!withoutServices) {
            builder.monitors("a", "b", "c").coordinators(3).configurators(2).gateways(gateways);
        }
        Lab lab = versioned(builder).start();
        Screen.print("all ready after %.1f s".formatted((System.nanoTime() - begin) / 1e9));
        return lab;
    }

    /**
     * Starts the requested lab for measurements, with JVMs that have AOT caches. The first lab
     * after a build records the caches, which slows it down. Such a lab only performs one
     * switchover, and is then replaced by a new one.
     *
     * @param gateways the number of gateways, which clients do not need
     * @param more adds to the lab that the options describe
     */
    Lab startTrained(int gateways, Consumer<LabBuilder> more) {
        Lab first = start(gateways, more);
        if (!first.recording()) {
            return first;
        }
        Screen.print(
                "this lab only records the JVMs' AOT caches (once per build); a second lab follows for the actual run");
        try (first) {
            LabAdoption.adopt(first, "0s");
            BenchedManager.initialOf(first).awaitHealth(first);
            SwitchoverOrder.submit(first, first.primary().orElseThrow().name());
            SwitchoverOrder.awaitEnd(first);
        }
        return start(gateways, more);
    }

    /** Starts a lab for measurements, with servers declared by IP address. */
    Lab startTrained(int gateways) {
        return startTrained(gateways, _ -> {});
    }

    /**
     * Puts the cluster under pgbaton's management, unless {@code --no-services} was given. A busy
     * lab then gets its data.
     */
    void adopt(Lab lab) {
        if (!withoutServices) {
            long begin = System.nanoTime();
            Screen.print("pgbaton apply -f cluster.yaml");
            LabAdoption.adopt(lab, LabClusterFile.DEFAULT_BLOCK);
            Screen.print(
                    "the cluster was adopted after %.1f s"
                            .formatted((System.nanoTime() - begin) / 1e9));
        }
        if (busy()) {
            Screen.print("loading pgbench's tables, and archiving their WAL");
            BusyLoad.prepare(lab);
        }
    }
}
