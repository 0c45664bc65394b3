package io.pgbaton.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.tls.UnusablePem;
import io.pgbaton.operations.status.MonitorReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The top-level command. Holds the options that all subcommands share, and their common helper
 * methods.
 */
@Command(
        name = "pgbaton",
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        header = "Manage highly available PostgreSQL clusters.",
        description = {
            "",
            "Exit status: 0 success, 1 failure (a one-line error says what failed and what to do), 2 usage error."
        },
        footer = {
            "# Show the nodes and pools of a cluster",
            "pgbaton status",
            "# Show the options and examples of a command",
            "pgbaton switchover --help"
        })
public final class Pgbaton {

    private final CommandServices external;
    private final PrintWriter out;
    private final PrintWriter err;

    @Option(
            names = "--etcd",
            scope = ScopeType.INHERIT,
            split = ",",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:PGBATON_ETCD:-127.0.0.1:2379}",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description =
                    "Connect to these etcd members, separated by commas (environment: PGBATON_ETCD; default:"
                            + " 127.0.0.1:2379).")
    private List<String> etcd = List.of();

    @Mixin private final EtcdOptions etcdOptions = new EtcdOptions();

    @Option(
            names = "--kafka",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT",
            defaultValue = "${env:PGBATON_KAFKA:-127.0.0.1:9092}",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description =
                    "Connect to these Kafka brokers (environment: PGBATON_KAFKA; default: 127.0.0.1:9092).")
    private String kafka = "";

    @Option(
            names = "--kafka-config",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_KAFKA_CONFIG:-" + Option.NULL_VALUE + "}",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description =
                    "Read Kafka client properties, such as TLS and login settings, from FILE (environment:"
                            + " PGBATON_KAFKA_CONFIG).")
    private @Nullable Path kafkaConfig;

    @Option(
            names = "--monitors",
            scope = ScopeType.INHERIT,
            split = ",",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:PGBATON_MONITORS:-}",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description =
                    "Query these health-monitors for the status while etcd is unavailable (environment:"
                            + " PGBATON_MONITORS; default: none).")
    private List<String> monitors = List.of();

    @Option(
            names = "--gateway",
            scope = ScopeType.INHERIT,
            paramLabel = "URL",
            description =
                    "Use this gateway instead of etcd and Kafka, for status, events, audit and the routine operations (environment:"
                            + " PGBATON_GATEWAY, which --etcd overrides). See docs/reference/api.md.")
    private @Nullable String gateway;

    private boolean etcdOnCommandLine;

    @Mixin private final HttpOptions httpOptions = new HttpOptions();

    @Option(
            names = {"-c", "--cluster"},
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Select the cluster. Optional if there is only one.")
    private @Nullable String cluster;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print the output as JSON.")
    private boolean json;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Print library warnings and stack traces to standard error.")
    private boolean verbose;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version and exit.")
    @SuppressWarnings("UnusedVariable") // picocli handles this option itself.
    private boolean version;

    Pgbaton(CommandServices external, PrintWriter out, PrintWriter err) {
        this.external = external;
        this.out = out;
        this.err = err;
    }

    public CommandServices external() {
        return external;
    }

    public PrintWriter out() {
        return out;
    }

    /** Returns standard error, for progress messages and notes that are not part of the result. */
    public PrintWriter err() {
        return err;
    }

    public boolean json() {
        return json;
    }

    boolean verbose() {
        return verbose;
    }

    /**
     * Returns the addresses of the Kafka brokers and the client settings from {@code
     * --kafka-config}.
     */
    public Brokers brokers() {
        Properties settings = new Properties();
        if (kafkaConfig != null) {
            String text = FileText.of(kafkaConfig, "specify another file with --kafka-config");
            try {
                settings.load(new StringReader(text));
            } catch (IOException | IllegalArgumentException e) {
                throw new CommandException(
                        "%s is not a valid properties file (%s); correct it"
                                .formatted(kafkaConfig, e.getMessage()),
                        e);
            }
        }
        Map<String, Object> named = new HashMap<>();
        settings.stringPropertyNames().forEach(name -> named.put(name, settings.getProperty(name)));
        return new Brokers(kafka, named);
    }

    public List<String> etcd() {
        return etcd;
    }

    public List<String> monitors() {
        return monitors.stream().filter(address -> !address.isBlank()).toList();
    }

    /** Queries these health-monitors and returns their observations. */
    public Map<String, MonitorReport> observations(List<String> addresses) {
        try {
            return external.observations(addresses, httpOptions.access());
        } catch (UnusablePem | IllegalArgumentException e) {
            throw new CommandException("cannot query the health-monitors: " + e.getMessage(), e);
        }
    }

    /** Returns the cluster that {@code --cluster} names, or null if the option is absent. */
    public @Nullable String namedCluster() {
        return cluster;
    }

    /** Records that the user has typed {@code --etcd}, which overrides {@code PGBATON_GATEWAY}. */
    void preferEtcd() {
        etcdOnCommandLine = true;
    }

    /** Returns a client for the selected gateway, or empty to use etcd. The caller closes it. */
    public Optional<GatewayClient> gateway() {
        String url =
                gateway != null || etcdOnCommandLine
                        ? gateway
                        : external.environment().get("PGBATON_GATEWAY");
        if (url == null || (gateway == null && url.isBlank())) {
            return Optional.empty();
        }
        ServerAddress address;
        try {
            address = ServerAddress.parseHttp(url);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    "--gateway: " + e.getMessage() + "; use the form https://host:port", e);
        }
        try {
            return Optional.of(new GatewayClient(address, httpOptions.access(), external::sleep));
        } catch (UnusablePem | IllegalArgumentException e) {
            throw new CommandException("cannot connect to the gateway: " + e.getMessage(), e);
        }
    }

    /** Connects to etcd. The caller closes the returned store. */
    public Store store() {
        if (gateway != null) {
            throw new UsageException("this command needs direct access to etcd; omit --gateway");
        }
        EtcdAccess access = etcdOptions.access();
        try {
            return external.store(etcd, access);
        } catch (UnusablePem e) {
            throw new CommandException("cannot use the TLS files for etcd: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    "--etcd: " + e.getMessage() + "; use the form host:port,host:port", e);
        }
    }

    /**
     * Returns the cluster that {@code --cluster} names, or the only one in etcd.
     *
     * @throws CommandException if etcd has no cluster, has several and none is named, or does not
     *     have the named one
     */
    public String cluster(Store store) {
        // The etcd user may be limited to the keys of the named cluster.
        if (cluster != null && clusters(store, Key.clusterPrefix(cluster)).contains(cluster)) {
            return cluster;
        }
        List<String> known = clusters(store);
        if (known.isEmpty()) {
            firstAlertText(store)
                    .ifPresent(text -> {
                        throw new CommandException(text);
                    });
            throw new CommandException(
                    "no cluster is declared in etcd ("
                            + String.join(",", etcd)
                            + "); run: pgbaton apply -f cluster.yaml");
        }
        String wanted = cluster;
        if (wanted == null && known.size() > 1) {
            throw new CommandException(
                    "etcd has more than one cluster; select one with --cluster "
                            + String.join("|", known));
        }
        if (wanted != null && !known.contains(wanted)) {
            throw new CommandException(
                    "cluster "
                            + wanted
                            + " is not declared in etcd; known clusters: "
                            + String.join(", ", known));
        }
        return wanted == null ? known.getFirst() : wanted;
    }

    /**
     * Returns the text of the first alert in etcd. When etcd has no cluster, such an alert is a
     * coordinator's report that etcd lost one.
     */
    private static Optional<String> firstAlertText(Store store) {
        return store.list(Key.alertsPrefix()).entries().stream()
                .map(entry -> store.read(entry, FiringAlert.class).value().text())
                .findFirst();
    }

    /** Returns the names of all clusters in etcd, in alphabetical order. */
    public List<String> clusters(Store store) {
        return List.copyOf(clusters(store, Key.clustersPrefix()));
    }

    private static TreeSet<String> clusters(Store store, String prefix) {
        TreeSet<String> names = new TreeSet<>();
        for (Store.RawEntry entry : store.list(prefix).entries()) {
            String[] parts = entry.path().substring(Key.clustersPrefix().length()).split("/");
            if (Arrays.asList("spec", "file", "topology").contains(parts[parts.length - 1])) {
                names.add(parts[0]);
            }
        }
        return names;
    }

    /** Prints a value as indented JSON. */
    public void printJson(Object value) {
        try {
            out.println(Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value, e);
        }
    }
}
