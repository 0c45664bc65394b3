package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.cluster.tls.CertificateTerm;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the facts of a node that has no readiness problems, for a test to modify. */
public final class Fit {

    private final int number;
    private final Map<String, ServerSettings.Setting> settings = new HashMap<>();
    private List<String> flaws = List.of();
    private boolean reloads = true;
    private boolean inRecovery;
    private boolean rewindable = true;
    private NodeFitness.Grants grants = new NodeFitness.Grants(true, List.of(), List.of());
    private List<String> weak = List.of();
    private List<AsynchronousSubscription> subscriptions = List.of();
    private NodeFitness.Logins logins = new NodeFitness.Logins(List.of(), List.of());
    private WalRetention wal = WalRetention.UNKNOWN;
    private Headroom headroom = Headroom.UNLIMITED;
    private @Nullable HbaRules hba = lets("0.0.0.0", "replication", "postgres");
    private @Nullable CertificateTerm certificate;

    private Fit(int number) {
        this.number = number;
        this.inRecovery = number > 1;
        ServerSettings.NAMES.forEach(name -> set(name, ""));
        Parameters.LIMITS.forEach(name -> set(name, "100"));
        Map.of(
                        "recovery_target_timeline", "latest",
                        "hot_standby", "on",
                        "default_transaction_read_only", "off",
                        "wal_level", "logical",
                        "max_replication_slots", "10",
                        "max_wal_size", "1023",
                        "wal_keep_size", "1",
                        "max_slot_wal_keep_size", "-1",
                        "wal_sender_timeout", "60000",
                        "wal_receiver_timeout", "3000")
                .forEach(this::set);
        set("recovery_min_apply_delay", "0");
        set("shared_preload_libraries", "pgbaton_commit_guard");
        set("server_version_num", "180001");
        set(ServerSettings.IDLE_SLOTS, "0");
    }

    /** Returns a builder for the node with the given number. Node 1 is the primary. */
    public static Fit node(int number) {
        return new Fit(number);
    }

    public Fit set(String name, String value) {
        return set(name, value, value, "configuration file", false);
    }

    Fit set(String name, String now, String next, String source, boolean waits) {
        settings.put(name, new ServerSettings.Setting(now, next, source, waits));
        return this;
    }

    /** Adds errors to the server's configuration files. */
    Fit flawed(boolean takesTheRest, String... all) {
        flaws = List.of(all);
        reloads = takesTheRest;
        return this;
    }

    Fit lacking(List<String> needed, List<String> useful) {
        grants = new NodeFitness.Grants(true, needed, useful);
        return this;
    }

    public Fit promoted() {
        inRecovery = false;
        return this;
    }

    Fit notRewindable() {
        rewindable = false;
        return this;
    }

    Fit weak(String... whose) {
        weak = List.of(whose);
        return this;
    }

    public Fit subscribing(AsynchronousSubscription... all) {
        subscriptions = List.of(all);
        return this;
    }

    Fit logins(List<String> unendable, NodeFitness.Login... all) {
        logins = new NodeFitness.Logins(List.of(all), unendable);
        return this;
    }

    Fit keeping(WalRetention kept) {
        wal = kept;
        return this;
    }

    Fit left(Headroom left) {
        headroom = left;
        return this;
    }

    /** Sets pg_hba.conf to accept the given address (0.0.0.0 for any) for the given databases. */
    public Fit letting(String address, String... databases) {
        hba = lets(address, databases);
        return this;
    }

    Fit certified(Instant until) {
        certificate = new CertificateTerm(Instant.EPOCH, until, "CN=pgbaton main");
        return this;
    }

    public NodeFitness build() {
        return new NodeFitness(
                InetAddress.ofLiteral("10.0.0." + number),
                inRecovery,
                grants,
                rewindable,
                new ServerSettings(new TreeMap<>(settings), flaws, reloads),
                hba,
                new ArrayList<>(weak),
                subscriptions,
                logins,
                wal,
                headroom,
                certificate,
                new Profile(number).inRecovery(inRecovery).build());
    }

    private static HbaRules lets(String address, String... databases) {
        String host = address.equals("0.0.0.0") ? address : "255.255.255.255";
        String mask = address.equals("samenet") ? null : host;
        return new HbaRules(
                List.of(
                        new HbaRules.Rule(
                                "host",
                                Set.of(databases),
                                Set.of("all"),
                                address,
                                mask,
                                "scram-sha-256",
                                Set.of(),
                                "")),
                false);
    }
}
