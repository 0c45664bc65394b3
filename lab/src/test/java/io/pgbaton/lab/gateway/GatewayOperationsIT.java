package io.pgbaton.lab.gateway;

import static io.pgbaton.lab.gateway.GatewayUser.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.operations.audit.AuditKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests operations through the gateway on real servers, with the command and in a browser. */
@Tag("long-gateway")
class GatewayOperationsIT {

    @RegisterExtension static final SharedLab LAB = new SharedLab();

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Key<Hold> HOLD = Key.hold(LabClusterFile.CLUSTER);

    @TempDir Path directory;

    private final Lab lab = LAB.lab();

    @AfterEach
    void release() {
        if (LAB.etcd().get(HOLD).isPresent()) {
            LabAdoption.cli(lab, "release");
        }
    }

    @Test
    void shouldSwitchOverWithoutEtcdAndRecordIt() throws IOException {
        // Given
        GatewayUser ci = GatewayUser.create(lab, "ci", "operator", directory);
        String target = LAB.topology().rule().voters().first();
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .until(() ->
                        ci.cli("switchover", "--dry-run", "--to", target)
                                .contains("blockers for a switchover"));

        // When
        try (LoadClient load = LAB.load()) {
            LAB.awaitWrites(load);
            String output = ci.cli("switchover", "--to", target, "--reason", "kernel update");

            // Then
            assertThat(output).contains(target + " is primary in epoch " + LAB.topology().epoch());
            LAB.assertWritesGoOn(load, target);
            assertThat(load.report(System.nanoTime()).errors()).isEmpty();
        }
        assertThat(ci.cli("audit", "--limit", "1"))
                .containsPattern("switchover +ci +token +succeeded +kernel update +to=" + target);
        await().atMost(TIMEOUT)
                .until(() ->
                        ci.cli("events")
                                .contains("switchover: succeeded, requested by ci (token)"));
        await().atMost(TIMEOUT)
                .until(() -> LAB.etcd().below(AuditKeys.QUEUE, Object.class).isEmpty());
    }

    @Test
    void shouldFollowEventsUntilTheTokenIsRevoked() throws IOException {
        // Given
        GatewayUser user = GatewayUser.create(lab, "follower", "operator", directory);
        Path output = directory.resolve("events");
        user.cli("hold", "--reason", "before following");
        Process follower = user.start(output, "events", "--follow");
        try {
            await().atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(output)
                                    .contains("hold: succeeded, requested by follower"));

            // When
            user.cli("release");

            // Then
            await().atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(output)
                                    .contains("release: succeeded, requested by follower"));
            assertThat(Files.readString(output))
                    .containsOnlyOnce("hold: succeeded, requested by follower");
            LabAdoption.cli(lab, "tokens", "revoke", "follower");
            await().atMost(TIMEOUT).until(() -> !follower.isAlive());
            assertThat(follower.exitValue()).isEqualTo(1);
        } finally {
            follower.destroy();
        }
    }

    @Test
    void shouldPrintTheSameAsWithEtcd() throws IOException {
        // Given
        GatewayUser user = GatewayUser.create(lab, "same", "operator", directory);

        // When
        user.cli("hold", "--reason", "disk swap");

        // Then
        for (String[] refused :
                List.of(
                        new String[] {"release", "--ack"},
                        new String[] {"switchover", "--to", "pg9"},
                        new String[] {"backup", "now"})) {
            assertThat(failure(() -> user.cli(refused)))
                    .isEqualTo(failure(() -> LabAdoption.cli(lab, refused)));
        }
        assertThat(user.cli("audit", "--json")).isEqualTo(LabAdoption.cli(lab, "audit", "--json"));
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(withoutNumbers(user.cli("status")))
                                .isEqualTo(withoutNumbers(LabAdoption.cli(lab, "status"))));
        assertThat(failure(() -> user.cli("failover", "--force", "--reason", "test", "--dry-run")))
                .contains("needs the role admin");
    }

    /** Times and lags differ between two runs, and so do the widths of their columns. */
    private static String withoutNumbers(String output) {
        return output.replaceAll("[0-9.]+ ?(m?s|[kM]?B)?\\b", "").replaceAll(" +", " ");
    }

    @Test
    void shouldCheckRunAndFollowASwitchoverInTheConsole() throws IOException {
        String before = LAB.topology().primary();
        String reason = "<img src=x> & rack move";
        try (Browser browser = Browser.start()) {
            // Given
            Console console = new Console(browser);
            browser.width(1200);
            console.signIn(GatewayUser.create(lab, "ann", "operator", directory).token());
            console.open("hold", "Current state");
            console.start("check the refusal");
            console.awaitSuccess();
            console.open("switchover", "would be refused");
            browser.type("dialog [name=reason]", reason);
            assertThat(console.canStart()).isFalse();
            browser.screenshot("refused");
            console.close();
            browser.screenshot("held");
            console.open("release", "Current state");
            console.start("done");
            console.awaitSuccess();

            // When
            console.open("switchover", "No check prevents");
            assertThat(console.canStart()).isFalse();
            browser.screenshot("preflight");
            console.start(reason);
            browser.await("dialog .followed", "Closing this dialog");
            browser.reload();

            // Then
            browser.await("dialog .followed", "replaced " + before + " as the primary");
            browser.width(390);
            browser.screenshot("succeeded-narrow");
            browser.width(1200);
            console.close();
            assertThat(LAB.topology().primary()).isNotEqualTo(before);
            console.open("audit", reason);
            browser.screenshot("audit");
            assertThat(browser.complaints()).isEmpty();
            console.visitForgingSite();
            assertThat(LAB.etcd().get(HOLD)).isEmpty();
        }
    }

    @Test
    void shouldRefuseAViewerWhoEnablesAButton() throws IOException {
        try (Browser browser = Browser.start()) {
            // Given
            Console console = new Console(browser);
            console.signIn(GatewayUser.create(lab, "guest", "viewer", directory).token());
            browser.await(".actions", "Operations need the role operator");
            assertThat(browser.isEnabled(Console.button("hold"))).isFalse();

            // When
            browser.run(
                    "const button = document.querySelector('%s'); button.disabled = false; button.click()"
                            .formatted(Console.button("hold")));
            console.start("not allowed");

            // Then
            browser.await("dialog .error", "permission denied");
            browser.screenshot("viewer");
            assertThat(LAB.etcd().get(HOLD)).isEmpty();
        }
    }
}
