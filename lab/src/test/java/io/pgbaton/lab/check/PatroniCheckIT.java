package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code pgbaton check} on two Patroni nodes in strict synchronous mode, whose REST API uses
 * a private CA and requires client certificates.
 */
@Tag("long-patroni")
class PatroniCheckIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private static final String CONFIGURATION =
            """
            scope: shop
            name: %1$s
            etcd3: { host: "%3$s:2379" }
            restapi:
              listen: "%2$s:8008"
              connect_address: "%2$s:8008"
              certfile: %4$s/server.crt
              keyfile: %4$s/server.key
              cafile: %4$s/ca.crt
              verify_client: required
            ctl: { cacert: %4$s/ca.crt, certfile: %4$s/rsa.crt, keyfile: %4$s/rsa.key }
            bootstrap:
              dcs: { ttl: 20, loop_wait: 1, retry_timeout: 9, synchronous_mode: true, synchronous_mode_strict: "on" }
            postgresql:
              listen: "0.0.0.0:5432"
              connect_address: "%2$s:5432"
              data_dir: %5$s
              bin_dir: %6$s
              basebackup: [no-sync, checkpoint: fast]
              parameters: { unix_socket_directories: "." }
              pg_hba: ["local all all peer", "host all,replication all all scram-sha-256"]
              authentication:
                superuser: { username: postgres, password: "%7$s" }
                replication: { username: repl, password: "%7$s" }
            """;

    @Test
    void shouldPredictThatCommitsHangAndAdviseWhatIsStillMissing() throws IOException {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given: an existing database, because Patroni exits if a new one starts slowly
            UnmanagedServer db1 = servers.primary();
            db1.run("pg_ctl", "stop", "-D", db1.data());
            UnmanagedServer db2 = servers.host();
            UnmanagedServer store = servers.host();
            Path tls = OpensslFiles.create(store.file("tls"), "IP:10.77.0.1,IP:10.77.0.2");
            daemon(
                    store,
                    "etcd --data-dir etcd --unsafe-no-fsync --listen-client-urls %1$s --advertise-client-urls %1$s"
                            .formatted("http://" + store.address() + ":2379"));
            startPatroni(db1, store, tls);
            awaitMembers(db1, "Leader");
            startPatroni(db2, store, tls);
            awaitMembers(db1, "Sync Standby");
            String ca = "--patroni-cacert=" + tls.resolve("ca.crt");
            String cert = "--patroni-cert=" + tls.resolve("both.pem");

            // When, Then
            assertThat(check(servers).outputAsLine())
                    .contains(
                            "would restore writes is unknown",
                            "https://10.77.0.1:8008 has a certificate from an unknown CA",
                            "--patroni-cacert FILE")
                    .doesNotContain("--patroni URL");
            assertThat(check(servers, "--patroni=https://10.77.0.1:8008").outputAsLine())
                    .contains("--patroni-cacert FILE")
                    .doesNotContain("--patroni URL");
            assertThat(
                            check(servers, "--patroni-cacert=" + tls.resolve("other.crt"))
                                    .outputAsLine())
                    .contains("that no CA in", "other.crt has signed")
                    .doesNotContain("--patroni-cacert");
            assertThat(check(servers, ca).outputAsLine())
                    .contains("pass --patroni-cert and --patroni-key");
            assertThat(check(servers, ca, cert, "--patroni=10.77.0.1:1").outputAsLine())
                    .contains("compare the URL with restapi.connect_address");

            CheckResult checked = check(servers, ca, cert);
            assertThat(checked.outputAsLine())
                    .startsWith("If db1 died now, a failover would not restore writes: db2 could")
                    .contains("Patroni would promote a standby automatically");
            assertThat(checked.status()).isOne();

            db1.kill();
            db2.await("not pg_is_in_recovery()");
            daemon(db2, "psql -h %s -c 'create table waiting ()'".formatted(db2.data()));
            db2.await(
                    "exists (select from pg_stat_activity where wait_event = 'SyncRep' and query like 'create table%')");
        }
    }

    private static CheckResult check(UnmanagedServers servers, String... options) {
        List<String> command = new ArrayList<>(List.of("-h", "10.77.0.1", "-U", "postgres"));
        command.addAll(List.of(options));
        return servers.check(command.toArray(String[]::new));
    }

    private static void startPatroni(UnmanagedServer host, UnmanagedServer store, Path tls)
            throws IOException {
        Files.writeString(
                host.file("patroni.yml"),
                CONFIGURATION.formatted(
                        host.name(),
                        host.address(),
                        store.address(),
                        tls,
                        host.data(),
                        UnmanagedServer.programs(17),
                        UnmanagedServers.PASSWORD));
        Commands.run("chown", "postgres", host.file("patroni.yml").toString());
        daemon(host, "patroni patroni.yml");
    }

    private static void daemon(UnmanagedServer host, String command) {
        host.run("/bin/sh", "-c", "%s </dev/null >>%s 2>&1 &".formatted(command, host.log()));
    }

    private static void awaitMembers(UnmanagedServer host, String role) {
        Await.until(
                "Patroni to list a " + role,
                TIMEOUT,
                Duration.ofSeconds(1),
                () -> {
                    try {
                        return host.run("/usr/bin/patronictl", "-c", "patroni.yml", "list")
                                .contains(role);
                    } catch (LabFailure _) {
                        return false;
                    }
                });
    }
}
