package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code spec} of a cluster that Patroni manages. The nodes are Patroni's members, and
 * Patroni does the work that pgbaton does for plain streaming replication. Sections that configure
 * that work are rejected, with advice on where to configure it instead.
 */
final class PatroniReader {

    private static final String INAPPLICABLE = "does not apply to engine: patroni; ";

    private static final Map<String, String> INAPPLICABLE_KEYS =
            Map.of(
                    "nodes",
                    "pgbaton reads the members from Patroni's etcd keys; remove the list",
                    "durability",
                    "set synchronous_mode with patronictl edit-config instead",
                    "fence",
                    "Patroni's watchdog fences the old primary; remove the section",
                    "restart",
                    "use patronictl restart; remove the section",
                    "backup",
                    "pgbaton archives WAL only for clusters whose failovers it performs; remove the section and keep your own backups",
                    "sites",
                    "two sites are supported only with engine: streaming; remove the section",
                    "parameters",
                    "use patronictl edit-config; remove the section",
                    "regions",
                    "pgbaton does not know the regions of Patroni's members; remove the section",
                    "rejoin",
                    "Patroni rejoins old primaries itself; remove the section");

    private static final ScalarReader<String> SCOPE =
            ScalarReader.text(
                    Pattern.compile("[^/\\s\\p{Cntrl}]+"), "Patroni's scope, without spaces or /");

    private static final ScalarReader<String> NAMESPACE =
            scalar -> {
                String value = scalar.getValue();
                if (!value.matches("/[^\\s\\p{Cntrl}]*")) {
                    throw new ScalarReader.Refused(
                            "\""
                                    + ScalarReader.abbreviate(value)
                                    + "\" is not valid; use the prefix of Patroni's etcd keys, for"
                                    + " example /service",
                            // Patroni also adds a missing leading slash (patroni/dcs/__init__.py).
                            value.matches("[A-Za-z0-9._/-]*") ? "/" + value : null);
                }
                return value;
            };

    private PatroniReader() {}

    static ClusterSpec read(String cluster, Section spec) {
        INAPPLICABLE_KEYS.forEach(
                (key, advice) -> spec.rejectInapplicable(key, INAPPLICABLE + advice));
        Section section = spec.optionalSection("patroni");
        Patroni patroni =
                new Patroni(
                        section.optional("scope", cluster, SCOPE),
                        section.optional("namespace", "/service", NAMESPACE),
                        api(section),
                        section.optionalFile("authority"),
                        section.optionalFile("certificate"),
                        section.optionalFile("key"),
                        agentCommand(section, "stop"),
                        agentCommand(section, "start"));
        if ((patroni.certificate() == null) != (patroni.key() == null)) {
            section.reportProblem(
                    patroni.key() == null ? "key" : "certificate",
                    "is missing; certificate and key must be set together");
        }
        section.reportUnknownKeys();
        ClusterSpec.Credentials credentials = credentials(spec);
        ClusterSpec read =
                new ClusterSpec(
                        cluster,
                        ClusterSpec.Engine.PATRONI,
                        List.of(),
                        credentials,
                        new ClusterSpec.Durability(
                                0, Duration.ofSeconds(10), ClusterSpec.WhenShort.DEGRADE),
                        FailoverReader.read(spec, List.of()),
                        null,
                        null,
                        new ClusterSpec.Rejoin(ClusterSpec.Reclone.ASK),
                        new PoolsReader(SitesReader.none(spec)).read(spec, List.of(), credentials),
                        patroni,
                        null,
                        Reads.read(spec),
                        DrainPolicy.read(spec),
                        null,
                        ClusterSpecReader.allowedDifferences(spec),
                        Collections.emptySortedMap(),
                        Regions.NONE);
        spec.reportUnknownKeys();
        return read;
    }

    private static ClusterSpec.@Nullable Command agentCommand(Section patroni, String key) {
        return CommandReader.read(patroni, key, Duration.ofSeconds(30), Duration.ofMinutes(10));
    }

    private static ClusterSpec.@Nullable Role api(Section patroni) {
        return patroni.has("api") ? CredentialsReader.role(patroni.requiredSection("api")) : null;
    }

    /**
     * Reads the credentials. Only the monitor role is needed, because pgbaton changes nothing on
     * Patroni's nodes.
     */
    private static ClusterSpec.Credentials credentials(Section spec) {
        Section section = spec.requiredSection("credentials");
        String unused =
                INAPPLICABLE
                        + "pgbaton needs only the monitor role for a Patroni cluster; remove this role";
        section.rejectInapplicable("control", unused);
        section.rejectInapplicable("replication", unused);
        ClusterSpec.Role monitor = CredentialsReader.ofServer(section.requiredSection("monitor"));
        section.reportUnknownKeys();
        return new ClusterSpec.Credentials(
                monitor, monitor, new ClusterSpec.Replication(monitor.user(), Path.of("/")));
    }
}
