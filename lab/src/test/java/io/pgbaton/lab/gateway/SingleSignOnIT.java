package io.pgbaton.lab.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.ServiceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Cookie;

/**
 * Tests logins with Keycloak, and the console's restart, backup, drill and forced failover. The
 * gateways start before the provider.
 */
@EnabledIf(value = "hasKeycloak", disabledReason = "Keycloak is downloaded only with -Pkeycloak")
@Tag("long-gateway")
class SingleSignOnIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String SECOND_GATEWAY = "http://127.0.0.82:8080/";

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.withoutPools(3)
                            .gateways(2)
                            .schedulers(1)
                            .with(LabPlan.Extra.PGBACKREST)
                            .jvmOption(
                                    ServiceKind.GATEWAY, "-Dpgbaton.oidc.issuer=" + Keycloak.ISSUER)
                            .jvmOption(ServiceKind.GATEWAY, "-Dpgbaton.oidc.client-id=pgbaton")
                            .jvmOption(
                                    ServiceKind.GATEWAY,
                                    "-Dpgbaton.oidc.client-secret-file=" + secretFile())
                            .jvmOption(
                                    ServiceKind.GATEWAY, "-Dpgbaton.oidc.roles=dba=admin@orders"));

    @TempDir Path directory;

    private final Lab lab = LAB.lab();
    private final HttpClient http = HttpClient.newHttpClient();

    static boolean hasKeycloak() {
        return Files.exists(Keycloak.DISTRIBUTION);
    }

    private static Path secretFile() {
        try {
            return Files.writeString(
                    Files.createTempFile(Path.of("target").toAbsolutePath(), "client-secret", ""),
                    Keycloak.CLIENT_SECRET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldGrantRolesByGroupAndAcceptTokensWhileTheProviderIsDown() throws Exception {
        try (Browser browser = Browser.start()) {
            Console console = new Console(browser);
            try (Keycloak keycloak = new Keycloak(directory)) {
                // Programs: the audience and the group decide
                String ann = "Bearer " + keycloak.accessToken("pgbaton", "ann");
                assertThat(release(Console.URL, "Authorization", ann).body())
                        .contains("\"author\":\"ann\"", "\"authentication\":\"oidc\"");
                assertThat(release(SECOND_GATEWAY, "Authorization", ann).body())
                        .isEqualTo(release(Console.URL, "Authorization", ann).body());
                assertThat(
                                release(
                                                Console.URL,
                                                "Authorization",
                                                "Bearer " + keycloak.accessToken("other", "ann"))
                                        .statusCode())
                        .isEqualTo(401);
                assertThat(
                                release(
                                                Console.URL,
                                                "Authorization",
                                                "Bearer "
                                                        + keycloak.accessToken("pgbaton", "guest"))
                                        .statusCode())
                        .isEqualTo(403);
                assertThat(
                                release(
                                                Console.URL,
                                                "Authorization",
                                                "Bearer "
                                                        + keycloak.accessToken(
                                                                "one-group", "guest"))
                                        .statusCode())
                        .isEqualTo(403);

                // People: every gateway accepts the session, but not from another site
                browser.width(1200);
                browser.open(Console.URL);
                browser.screenshot("sign-in");
                browser.click("#oidc");
                browser.type("#username", "ann");
                browser.type("#password", "ann");
                browser.click("#kc-login");
                browser.await("#login", "Signed in as ann");
                assertThat(browser.cookies()).isNotEmpty().allMatch(Cookie::isHttpOnly);
                String session =
                        browser.cookies().stream()
                                .map(cookie -> cookie.getName() + "=" + cookie.getValue())
                                .collect(Collectors.joining("; "));
                assertThat(release(SECOND_GATEWAY, "Cookie", session).statusCode()).isEqualTo(200);
                console.visitForgingSite();
                assertThat(LAB.etcd().get(Key.hold(LabClusterFile.CLUSTER))).isEmpty();

                // A bearer token expires, and a session is renewed
                browser.open(Console.URL);
                String later = "Bearer " + keycloak.accessToken("pgbaton", "ann");
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() ->
                                release(Console.URL, "Authorization", later).statusCode() == 401);
                console.open("audit", "ann (oidc)");
                console.close();
                browser.click("#login button");
                browser.await("h1", "Sign in to pgbaton");
                browser.open(Console.URL);
                browser.await("h1", "Sign in to pgbaton");
            }

            // Without the provider
            console.signIn(GatewayUser.create(lab, "on-call", "operator", directory).token());
            console.open("hold", "Current state");
            console.start("the provider is down");
            console.awaitSuccess();
            LabAdoption.cli(lab, "release");
        }
    }

    @Test
    void shouldRunTheLongOperationsFromTheConsoleAndTheCommand() throws IOException {
        GatewayUser admin = GatewayUser.create(lab, "admin", "admin", directory);
        String primary = LAB.topology().primary();
        String standby = LAB.topology().rule().voters().first();
        assertThat(admin.cli("backup", "now")).contains("is in the repository");
        try (Browser browser = Browser.start()) {
            Console console = new Console(browser);
            browser.width(1200);
            console.signIn(admin.token());
            for (String action : List.of("backup", "drill")) {
                console.open(action, "Current state");
                console.start("before the maintenance");
                console.awaitSuccess();
            }

            console.open("restart", "No setting is pending");
            browser.click("dialog option[value=" + standby + "]");
            browser.await("dialog .report", "as a standby");
            browser.screenshot("restart");
            console.start("new kernel");
            console.awaitSuccess();
            Health.await(lab);

            LabAdoption.reapply(lab, yaml -> yaml.replace("mode: automatic", "mode: manual"));
            lab.kill(primary);
            await().atMost(TIMEOUT)
                    .ignoreException(LabFailure.class)
                    .until(() ->
                            admin.cli("failover", "--force", "--reason", "check", "--dry-run")
                                    .contains("is possible"));
            console.open("failover", "Possible data loss");
            browser.type("dialog [name=reason]", "the primary");
            assertThat(console.canStart()).isFalse();
            browser.type("dialog [name=confirm]", LabClusterFile.CLUSTER);
            browser.screenshot("failover");
            console.start(" is lost");
            console.awaitSuccess();
        }
        assertThat(LAB.writable())
                .containsExactly(LAB.topology().primary())
                .doesNotContain(primary);
        assertThat(admin.cli("audit"))
                .containsPattern("drill +admin +token +succeeded")
                .containsPattern("failover +admin +token +succeeded +the primary is lost");
        lab.restart(primary);
    }

    /** Requests a release, always with the same idempotency key. */
    private HttpResponse<String> release(String gateway, String header, String credentials)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(gateway + "api/v1/clusters/orders/releases"))
                        .headers(
                                header,
                                credentials,
                                "Content-Type",
                                "application/json",
                                "Idempotency-Key",
                                "one")
                        .POST(HttpRequest.BodyPublishers.ofString("{}"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
