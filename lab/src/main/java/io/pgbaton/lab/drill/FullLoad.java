package io.pgbaton.lab.drill;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.load.Pgbench;
import io.pgbaton.lab.server.DefaultWal;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/** Full pgbench load through PgBouncer, on nodes with PostgreSQL's default WAL settings. */
public final class FullLoad {

    private FullLoad() {}

    /** Changes the WAL settings and loads the data. Call before the cluster is adopted. */
    public static void prepare(Lab lab) {
        PostgresServer primary = lab.nodes().getFirst();
        List<PostgresServer> standbys = lab.nodes().subList(1, lab.nodes().size());
        DefaultWal.configure(primary);
        standbys.forEach(standby -> lab.kill(standby.host()));
        lab.stop(primary.host());
        DefaultWal.resizeSegments(primary);
        lab.start(primary.host());
        Pgbench.initialize(target(lab, primary.addresses().getFirst()));
        standbys.forEach(standby -> lab.reclone(standby.name(), primary.name()));
    }

    /** Starts pgbench, and returns after its warm-up. */
    public static Pgbench start(Lab lab) {
        return Pgbench.start(target(lab, lab.pgbouncer().addresses().getFirst()));
    }

    private static Pgbench.Target target(Lab lab, InetSocketAddress server) {
        return new Pgbench.Target(
                lab.programs().folder() + "pgbench",
                Map.of(
                        "PGHOST", server.getHostString(),
                        "PGPORT", Integer.toString(server.getPort()),
                        "PGDATABASE", "orders",
                        "PGUSER", Role.APP.user(),
                        "PGPASSWORD", new Secrets(lab.run()).password(Role.APP)),
                lab.run().log("pgbench"));
    }
}
