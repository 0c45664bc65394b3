package io.pgbaton.lab;

import io.pgbaton.lab.distance.Region;
import java.util.List;
import java.util.Locale;

/**
 * A data center of a two-site lab. Site b has the second host of each kind, and the nodes pg4 and
 * pg5.
 */
public enum Site {
    /** The initially active site. */
    A,
    B;

    /** The name of the only vantage. Each site has one health-monitor for it. */
    public static final String VANTAGE = "here";

    /** Returns the site of a host. For example, pg4, etcd2 and monitor-b are at site b. */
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

    /** Returns the names of this site's PostgreSQL nodes. */
    public List<String> nodes() {
        return this == A ? List.of("pg1", "pg2", "pg3") : List.of("pg4", "pg5");
    }

    /** Returns the host of this site's coordinator. */
    public String coordinator() {
        return "coordinator-" + number();
    }

    public Site other() {
        return this == A ? B : A;
    }

    /** Returns the site's name as used in the cluster file and on the command line. */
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
