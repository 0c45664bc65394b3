package io.pgbaton.lab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.EtcdUser;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests access to an etcd that requires client certificates and a password. */
class EtcdAccessIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String HOST = "etcd1";
    private static final Set<String> ADDRESS = Set.of("127.0.0.41");
    private static final Duration DAY = Duration.ofDays(1);

    private static Lab lab;

    @BeforeAll
    static void start() {
        lab = Lab.builder().etcd(1).with(LabPlan.Extra.TLS).start();
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    @AfterEach
    void makeWhole() {
        lab.certificates().issue(HOST, ADDRESS, DAY);
    }

    @Test
    void shouldReportAnExpiredCertificate() {
        lab.certificates().issue(HOST, ADDRESS, DAY.negated());

        assertRefused(own(), "127.0.0.41:2379 shows a certificate that has expired");
    }

    @Test
    void shouldReportACertificateNameMismatch() {
        lab.certificates().issue(HOST, Set.of("127.0.0.42"), DAY);

        assertRefused(own(), "127.0.0.41:2379 shows a certificate for another name");
    }

    @Test
    void shouldReportAnUnknownCertificateAuthority() {
        TlsFiles other =
                new TlsFiles(lab.certificates().certificate(Certificates.COMMAND), null, null);

        assertRefused(other, "127.0.0.41:2379 shows a certificate of an unknown authority");
    }

    @Test
    void shouldReportThatTheClientNeedsACertificate() {
        TlsFiles nobody = new TlsFiles(lab.certificates().authority(), null, null);

        assertRefused(nobody, "127.0.0.41:2379 does not take this client's certificate");
    }

    /** An etcd member forgets its authentication tokens when it restarts. */
    @Test
    void shouldLogInAgainWhenEtcdHasLostTheToken(@TempDir Path directory) throws Exception {
        // Given
        EtcdUser user = new EtcdUser("pgbaton", password(directory, "right"));
        etcdctl("user", "add", "root:top");
        etcdctl("user", "grant-role", "root", "root");
        etcdctl("role", "add", "pgbaton");
        etcdctl("role", "grant-permission", "pgbaton", "--prefix=true", "readwrite", "/pgbaton/");
        etcdctl("user", "add", "pgbaton:right");
        etcdctl("user", "grant-role", "pgbaton", "pgbaton");
        etcdctl("auth", "enable");
        try (Store store = connect(new EtcdAccess(own(), user))) {
            List<String> received = new CopyOnWriteArrayList<>();
            long revision =
                    await().atMost(TIMEOUT)
                            .ignoreExceptionsInstanceOf(StoreUnavailable.class)
                            .until(() -> write(store), written -> written > 0);
            try (AutoCloseable watch =
                    store.watch(
                            Key.ROOT,
                            revision + 1,
                            changes -> changes.forEach(change -> received.add(change.path())),
                            () -> received.clear())) {
                // When
                lab.kill(HOST);
                lab.start(HOST);

                // Then
                await().atMost(TIMEOUT)
                        .ignoreExceptionsInstanceOf(StoreUnavailable.class)
                        .until(() -> write(store) > revision);
                await().atMost(TIMEOUT).until(() -> received.contains(Key.fleet().path()));
            }
            store.lease(Duration.ofSeconds(3)).close();
        }
        EtcdUser wrong = new EtcdUser("pgbaton", password(directory, "wrong"));
        try (Store store = connect(new EtcdAccess(own(), wrong))) {
            assertThatExceptionOfType(StoreAccessDenied.class)
                    .isThrownBy(() -> store.get(Key.fleet()))
                    .withMessageContaining("authentication failed");
        }
        try (Store store = connect(new EtcdAccess(own(), user))) {
            assertThatExceptionOfType(StoreAccessDenied.class)
                    .isThrownBy(() -> store.list("/service/"))
                    .withMessageContaining("permission denied");
        }
        etcdctl("--user=root:top", "auth", "disable");
    }

    private static long write(Store store) {
        return store.commit(
                        null,
                        List.of(
                                store.get(Key.fleet())
                                        .map(known ->
                                                Change.replace(
                                                        Key.fleet(), known, FleetLedger.EMPTY))
                                        .orElseGet(() ->
                                                Change.create(Key.fleet(), FleetLedger.EMPTY))))
                .orElseThrow();
    }

    private static Path password(Path directory, String text) throws IOException {
        Path file = directory.resolve(text);
        Files.createFile(
                file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, text + "\n");
    }

    /**
     * Asserts that the connection is rejected with the given message. Retries, because a JVM's
     * first TLS handshake can exceed the client's timeout on a busy machine.
     */
    private static void assertRefused(TlsFiles files, String words) {
        try (Store store = connect(new EtcdAccess(files, null))) {
            await().untilAsserted(() ->
                    assertThatExceptionOfType(StoreAccessDenied.class)
                            .isThrownBy(() -> store.get(Key.fleet()))
                            .withMessageStartingWith(words));
        }
    }

    private static TlsFiles own() {
        return lab.certificates().files(Certificates.COMMAND);
    }

    private static EtcdStore connect(EtcdAccess access) {
        assertThat(lab.etcdEndpoints()).startsWith("https://");
        return EtcdStore.connect(List.of(lab.etcdEndpoints()), access);
    }

    private static void etcdctl(String... arguments) {
        TlsFiles own = own();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "etcdctl",
                                "--endpoints=" + lab.etcdEndpoints(),
                                "--cacert=" + own.authority(),
                                "--cert=" + own.certificate(),
                                "--key=" + own.key()));
        command.addAll(List.of(arguments));
        Commands.run(command.toArray(String[]::new));
    }
}
