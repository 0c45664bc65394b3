package io.pgbaton.lab.drill;

import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.load.Pgbench;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The load of a busy lab: pgbench at full speed through PgBouncer. */
public final class BusyLoad implements AutoCloseable {
    /** The number of clients that run pgbench's own transaction. */
    public static final int CLIENTS = 8;

    /** The scale factor, which gives about 1.5 GB of data and 1.2 GB of WAL. */
    public static final int SCALE = 100;

    private static final int SLOW_CLIENTS = 3;

    private static final String SLOW_TRANSACTION =
            """
            BEGIN;
            INSERT INTO pgbench_history (tid, bid, aid, delta, mtime) VALUES (1, 1, 1, 0, now());
            SELECT pg_sleep(3 + random() * 2);
            END;
            """;

    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(10);

    private final List<Pgbench> programs = new ArrayList<>();

    private BusyLoad() {}

    /** Fills pgbench's tables in an adopted cluster, and waits until their WAL is archived. */
    public static void prepare(Lab lab) {
        Pgbench.initialize(target(lab, "pgbench-initialize"), SCALE);
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        Await.until(
                "the WAL of pgbench's tables to be archived",
                ARCHIVE_TIMEOUT,
                Duration.ofSeconds(1),
                () -> lab.primary().filter(inspector::hasArchivedItsWal).isPresent());
    }

    /**
     * Starts the load, and returns after its warm-up. In a lab that is not busy, starts nothing.
     */
    public static BusyLoad start(Lab lab) {
        BusyLoad load = new BusyLoad();
        try {
            if (lab.plan().has(LabPlan.Extra.LONG_TRANSACTIONS)) {
                Path script = lab.run().folder().resolve("long-transaction.sql");
                RunFolder.writeAtomically(script, SLOW_TRANSACTION);
                load.run(lab, "pgbench-long", "--client=" + SLOW_CLIENTS, "--file=" + script);
            }
            if (lab.plan().has(LabPlan.Extra.BUSY)) {
                load.run(lab, "pgbench", "--client=" + CLIENTS).awaitWarmUp();
            }
            return load;
        } catch (RuntimeException e) {
            load.close();
            throw e;
        }
    }

    private Pgbench run(Lab lab, String log, String... arguments) {
        programs.add(Pgbench.start(target(lab, log), List.of(arguments)));
        return programs.getLast();
    }

    /** Returns the throughput and the aborted clients so far, over all kinds of clients. */
    public Pgbench.Result result() {
        return programs.stream()
                .map(Pgbench::result)
                .reduce(new Pgbench.Result(0, 0), Pgbench.Result::plus);
    }

    @Override
    public void close() {
        programs.forEach(Pgbench::close);
    }

    private static Pgbench.Target target(Lab lab, String log) {
        InetSocketAddress pool = lab.pgbouncer().addresses().getFirst();
        return new Pgbench.Target(
                PostgresPrograms.usualFolder() + "pgbench",
                Map.of(
                        "PGHOST", pool.getHostString(),
                        "PGPORT", Integer.toString(pool.getPort()),
                        "PGDATABASE", "orders",
                        "PGUSER", Role.APP.user(),
                        "PGPASSWORD", new Secrets(lab.run()).password(Role.APP)),
                lab.run().log(log));
    }
}
