package io.pgbaton.cli.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.SiteText;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the site commands at site b, with a simulated decider that responds while they wait. */
class SiteCommandsTest {
    private static final Key<SiteActivationRequest> ORDER = Key.siteTake("orders");
    private static final SwitchoverReport.Check LOST =
            new SwitchoverReport.Check(SiteActivationRequest.LOST, true, "what came after noon");

    private final CommandConsole console = new CommandConsole();
    private final List<SiteActivationRequest> asked = new ArrayList<>();

    SiteCommandsTest() {
        console.store
                .put(
                        Key.file("orders"),
                        new StoredSpec(
                                SiteText.forSite(ClusterFiles.twoSitesText(""), "b"),
                                "ann",
                                CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.adopted());
        console.whileWaiting =
                () -> {
                    SiteActivationRequest request = console.store.get(ORDER).orElseThrow().value();
                    asked.add(request);
                    SiteActivationRequest checked = request.withChecks(List.of(LOST));
                    console.store.put(
                            ORDER,
                            checked.hasEnded()
                                    ? checked
                                    : checked.ended(
                                            SiteActivationRequest.State.DONE, "site b serves"));
                };
    }

    @Test
    void shouldReportTheDataLossBeforeAndAfterTheNameIsTyped() {
        // Given
        console.typed = Optional.of("b");

        // When
        int exit = console.run("site", "take", "--force", "--reason", "fire");

        // Then
        assertThat(exit).isZero();
        assertThat(console.questions).containsExactly("Type the site's name to continue: ");
        assertThat(console.out())
                .containsSubsequence(
                        "what came after noon", "site b serves", "data loss: what came after noon");
    }

    @Test
    void shouldRequestNothingAtTheWrongSite() {
        // When
        int exit = console.run("site", "take", "--force", "--reason", "fire", "--confirm", "a");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains("\"a\" does not match the site's name, b; nothing was changed");
        assertThat(asked).singleElement().matches(SiteActivationRequest::dryRun);
    }

    @Test
    void shouldNotShowAnOldReportAsCurrent() {
        // Given
        console.store.put(
                Key.siteReport("orders"),
                new SiteReport(
                        CommandConsole.NOW.minusSeconds(600),
                        "b",
                        "a",
                        SiteReport.Role.FOLLOWS,
                        true,
                        CommandConsole.NOW.minusSeconds(600),
                        List.of(),
                        List.of(),
                        null));

        // When
        int exit = console.run("site", "status");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.out()).startsWith("The state of the sites is unknown");
    }

    @Test
    void shouldForgetSavedDataOnceAnOperatorHasHandledIt() {
        // Given
        Key<Rejoin> key = Key.rejoin("orders", new Epoch(2000), "pg4");
        console.store.put(
                key,
                new Rejoin(
                        "pg4",
                        new Epoch(2000),
                        Rejoin.How.REWOUND,
                        null,
                        CommandConsole.NOW,
                        false,
                        "/srv/kept"));

        // When
        console.run("site", "ack");

        // Then
        assertThat(console.out()).isEqualTo("pg4: /srv/kept is kept until you delete it\n");
        assertThat(console.store.get(key).orElseThrow().value().kept()).isNull();
    }

    @Test
    void shouldPointToTheOtherSiteForCommandsThatMustRunThere() {
        // When
        console.run("restart");
        console.run("switchover", "--to", "pg2");

        // Then
        assertThat(console.err())
                .contains(
                        "site b is the standby site, but a rolling restart can run only at the active site",
                        "pg2 is at site a");
    }
}
