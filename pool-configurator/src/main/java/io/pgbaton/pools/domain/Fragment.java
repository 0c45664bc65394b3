package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.StandbyNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of the file that {@code pgbouncer.ini} reads with {@code %include}: the epoch that it
 * belongs to, and the server for each database.
 *
 * @param databases the pool's databases, in the order of the cluster file
 */
public record Fragment(String cluster, Target target, List<String> databases) {

    private static final Pattern HEADER =
            Pattern.compile("^; pgbaton cluster=(\\S+) epoch=(\\d{1,18})\\s*$", Pattern.MULTILINE);

    public Fragment {
        databases = List.copyOf(databases);
    }

    /** The cluster and epoch that an include file's header names. */
    public record Header(String cluster, Epoch epoch) {}

    /** Parses the header of an include file. Returns empty if the text has none. */
    public static Optional<Header> header(String text) {
        Matcher matcher = HEADER.matcher(text);
        return matcher.find()
                ? Optional.of(
                        new Header(matcher.group(1), new Epoch(Long.parseLong(matcher.group(2)))))
                : Optional.empty();
    }

    /**
     * Returns whether the given file content has a higher epoch of the same cluster than this
     * fragment.
     */
    public boolean isOlderThan(String text) {
        return header(text)
                .filter(h -> h.cluster().equals(cluster))
                .filter(h -> h.epoch().compareTo(target.epoch()) > 0)
                .isPresent();
    }

    /**
     * Returns the text of the include file. It opens its own {@code [databases]} section, so it may
     * be included anywhere in {@code pgbouncer.ini} except in the middle of another section (tested
     * with 1.24.1, which allows a repeated section name). Database names are unquoted, because the
     * file format has no quoted keys.
     */
    public String text() {
        StringBuilder text =
                new StringBuilder("; pgbaton cluster=")
                        .append(cluster)
                        .append(" epoch=")
                        .append(target.epoch())
                        .append("\n; written by the pool-configurator; changes are undone\n")
                        .append("[databases]\n");
        for (String database : databases) {
            text.append(database)
                    .append(" = host=")
                    .append(target.host())
                    .append(" port=")
                    .append(target.port())
                    .append(" dbname=")
                    .append(database)
                    .append(connectQuery())
                    .append('\n');
        }
        return text.toString();
    }

    /**
     * Returns the {@code connect_query} that ends a server connection unless it has reached the
     * identified primary, and that is not fenced. PgBouncer resolves host names and reconnects on
     * its own, so the check must run on each server connection before a client gets it. PgBouncer
     * ignores errors of this query, so the session terminates itself, which every role may do.
     */
    private String connectQuery() {
        PrimaryCheck check = target.check();
        if (check == null) {
            return "";
        }
        String sql =
                "select pg_terminate_backend(pg_backend_pid()) where not (%s) or %s"
                        .formatted(check.sql(), StandbyNames.FENCED_SQL);
        return " connect_query='" + sql.replace("'", "''") + "'";
    }
}
