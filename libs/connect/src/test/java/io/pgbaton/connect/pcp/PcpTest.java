package io.pgbaton.connect.pcp;

import static io.pgbaton.connect.pcp.ScriptedServer.frame;
import static io.pgbaton.connect.pcp.ScriptedServer.raw;
import static io.pgbaton.connect.pcp.ScriptedServer.texts;
import static io.pgbaton.connect.pcp.ScriptedServer.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.cluster.spec.ClusterSpec.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PcpTest {

    private static final Duration TIME = Duration.ofSeconds(20);
    private static final byte[] COMPLETE = texts('i', "CommandComplete");

    @TempDir private Path directory;
    @AutoClose private final ScriptedServer server = new ScriptedServer();
    private Role user;

    @BeforeEach
    void writePassword() throws IOException {
        Path file = Files.writeString(directory.resolve("pcp"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        user = new Role("baton", file);
    }

    @Test
    void shouldReadThePrimaryAndCountTheNodesThatPgpoolConfOmits() throws Exception {
        // Given
        server.loggedIn(
                together(
                        texts('i', "ArraySize", "3"),
                        texts('N', "SNOTICE", "Mlook the other way"),
                        node("", "0", "3"),
                        node("10.0.0.1", "3", "3"),
                        node("10.0.0.2", "2", "2"),
                        COMPLETE));

        // When
        OptionalInt primary;
        try (Pcp pcp = Pcp.open(server.address(), user, TIME)) {
            primary = pcp.primary();
        }

        // Then
        assertThat(primary).hasValue(2);
    }

    @Test
    void shouldReportWhyPgpoolDoesNotUseANode() throws Exception {
        // Given
        server.loggedIn(
                checks("up", "primary", "2026-12-22 10:00:00", ""),
                checks("down", "standby", "2026-12-22 11:30:05", "2026-12-22 11:30:04"),
                checks("down", "standby", "2026-12-22 12:00:00", ""));

        // When
        Map<Integer, DetachInfo> departures;
        try (Pcp pcp = Pcp.open(server.address(), user, TIME)) {
            departures = pcp.detachments(List.of(1, 2, 4), false);
        }

        // Then
        LocalDateTime led = LocalDateTime.parse("2026-12-22T10:00");
        LocalDateTime at = LocalDateTime.parse("2026-12-22T11:30:05");
        assertThat(departures)
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of(
                                2, new DetachInfo(at, at.minusSeconds(1), led, false),
                                4,
                                        new DetachInfo(
                                                at.withHour(12).withMinute(0).withSecond(0),
                                                null,
                                                led,
                                                false)));
    }

    @Test
    void shouldLogInWithThePasswordHashAndSendCommandsByNodeNumber() throws Exception {
        // Given
        server.loggedIn(texts('d', "CommandComplete"), texts('c', "CommandComplete"));

        // When
        try (Pcp pcp = Pcp.open(server.address(), user, TIME)) {
            pcp.setPrimary(1);
            pcp.attach(2);
        }

        // Then: the requests are the same as those of pcp_promote_node and pcp_attach_node 4.6.1
        assertThat(server.requests())
                .containsExactly(
                        "M ", "R baton|14482cf4d8987004f2e2d2d4d16897d0|", "J 1 |n|", "C 2|");
    }

    @ParameterizedTest
    @CsvSource({"STANDBY, LEADER, true", "LEADER, STANDBY, false", "JOINING, STANDBY, false"})
    void shouldDetermineFromPgpoolsOwnStateWhetherItFollowsAnother(
            String own, String other, boolean expected) throws Exception {
        // Given
        String members =
                """
                {"NodeCount":2,"WatchdogNodes":[{"ID":1,"StateName":"%s"},{"ID":0,"StateName":"%s"}]}\
                """
                        .formatted(own, other);
        server.loggedIn(texts('w', "CommandComplete", members));

        // When
        boolean follows;
        try (Pcp pcp = Pcp.open(server.address(), user, TIME)) {
            follows = pcp.isWatchdogStandby();
        }

        // Then
        assertThat(follows).isEqualTo(expected);
        assertThat(server.requests()).contains("W -1|");
    }

    @Test
    void shouldExplainWhatToConfigureIfThePasswordIsRejected() {
        // Given
        server.answering(
                frame('m', new byte[] {1, 2, 3, 4}),
                texts('E', "SFATAL", "Mauthentication failed for user \"baton\"", "Dno match"));

        // When
        PcpFailure failure = failure(TIME);

        // Then
        assertThat(failure.kind()).isEqualTo(PcpFailure.Kind.REJECTED);
        assertThat(failure).hasMessageContaining("write the line baton:MD5 into its pcp.conf");
    }

    @ParameterizedTest
    @MethodSource("hostile")
    void shouldDisconnectFromAServerThatIsNotPgpool(byte[] answer, PcpFailure.Kind kind) {
        // Given
        server.loggedIn(answer);

        // When
        PcpFailure failure = failure(TIME);

        // Then
        assertThat(failure.kind()).isEqualTo(kind);
    }

    static Stream<Arguments> hostile() {
        byte[] two = {1, 2};
        return Stream.of(
                arguments(raw('i', Integer.MAX_VALUE, two), PcpFailure.Kind.GARBLED),
                arguments(raw('i', -1, two), PcpFailure.Kind.GARBLED),
                arguments(raw('i', 3, two), PcpFailure.Kind.GARBLED),
                arguments(texts('z', "CommandComplete"), PcpFailure.Kind.GARBLED),
                arguments(endless(), PcpFailure.Kind.GARBLED),
                arguments(
                        together(texts('i', "NodeInfo", "h", "5432", "2"), COMPLETE),
                        PcpFailure.Kind.GARBLED),
                arguments(raw('i', 100, two), PcpFailure.Kind.SILENT),
                arguments(new byte[] {'i', 0, 0}, PcpFailure.Kind.SILENT),
                arguments(new byte[0], PcpFailure.Kind.SILENT),
                arguments(texts('E', "Mno such node"), PcpFailure.Kind.REFUSED));
    }

    /**
     * A server that keeps sending data before each read times out must not block the client
     * forever.
     */
    @Test
    void shouldTimeOutEvenIfDataKeepsArriving() {
        // Given: only notices instead of a response, and a connection that stays open
        byte[] notice = texts('N', "Mwait");
        server.loggedIn(together(notice, notice, notice), new byte[0]);

        // When
        PcpFailure failure = failure(Duration.ofMillis(500));

        // Then
        assertThat(failure).hasMessageContaining("did not answer in time");
    }

    @Test
    void shouldExplainWhatToCheckIfNothingIsListening() throws IOException {
        // Given
        server.close();

        // When
        PcpFailure failure = failure(TIME);

        // Then
        assertThat(failure.kind()).isEqualTo(PcpFailure.Kind.SILENT);
        assertThat(failure).hasMessageContaining("pcp_listen_addresses");
    }

    private PcpFailure failure(Duration time) {
        return catchThrowableOfType(
                PcpFailure.class,
                () -> {
                    try (Pcp pcp = Pcp.open(server.address(), user, time)) {
                        pcp.primary();
                    }
                });
    }

    private static Arguments arguments(Object... values) {
        return Arguments.of(values);
    }

    /**
     * Returns a series of valid packets that exceeds the size limit without ever completing the
     * response.
     */
    private static byte[] endless() {
        byte[] packet = texts('i', "NodeInfo", "x".repeat(60_000));
        return together(Stream.generate(() -> packet).limit(150).toArray(byte[][]::new));
    }

    private static byte[] checks(String status, String role, String changed, String failed) {
        List<String> parts = new ArrayList<>(Collections.nCopies(21, "0"));
        parts.set(0, "CommandComplete");
        parts.set(4, status);
        parts.set(5, role);
        parts.set(6, changed);
        parts.set(20, failed);
        return texts('h', parts.toArray(String[]::new));
    }

    private static byte[] node(String host, String status, String role) {
        return texts(
                'i',
                "NodeInfo",
                host,
                "5432",
                status,
                "0",
                "up",
                "0.5",
                role,
                "standby",
                "0",
                "0",
                "",
                "",
                "1");
    }
}
