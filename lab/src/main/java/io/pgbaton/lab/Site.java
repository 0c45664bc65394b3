package io.pgbaton.lab;

import io.pgbaton.lab.distance.Region;
import java.util.List;
import java.util.Locale;

/** A data centre of a lab that has two. Of each kind of host but the nodes, b has the second. */
public enum Site {
    /** Serves at first. */
    A,
    B;

    /** The only vantage; each site has a monitor for it. */
    public static final String VANTAGE = "here";

    /** Where a host is: pg4, etcd2 and monitor-b are at b. */
    public static Site of(String host) {
        boolean second =
                host.startsWith("pg") && Character.isDigit(host.charAt(2))
                        ? B.nodes().contains(host)
                        : host.endsWith("2") || host.endsWith("-b");
        return second ? B : A;
    }

    public boolean has(String host) {
        return of(host) == this;
    }

    /** The names of its PostgreSQL nodes. */
    public List<String> nodes() {
        return this == A ? List.of("pg1", "pg2", "pg3") : List.of("pg4", "pg5");
    }

    /** The host of its coordinator. */
    public String coordinator() {
        return "coordinator-" + number();
    }

    public Site other() {
        return this == A ? B : A;
    }

    /** As the cluster file and the command have it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    Region region() {
        return new Region(number());
    }

    private int number() {
        return this == A ? 1 : 2;
    }
}
