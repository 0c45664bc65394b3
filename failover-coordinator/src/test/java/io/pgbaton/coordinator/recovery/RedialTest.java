package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import org.junit.jupiter.api.Test;

class RedialTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final NodeAccess access =
            fixture.context.access(new Promise(Epoch.FIRST, fixture.journalStore.token()));
    private final Redial redial = new Redial(access);
    private final String conninfo = Conninfo.of(fixture.context.spec(), "r2", "r1");

    @Test
    void shouldChangeTheConninfoTextButNotItsTarget() {
        // Given
        fixture.r2.files.put("primary_conninfo", conninfo);

        // When
        String objection = redial.reconnect("r2");

        // Then
        assertThat(objection).isNull();
        assertThat(fixture.r2.files).containsEntry("primary_conninfo", conninfo + " ");
    }

    @Test
    void shouldRemoveTheTrailingSpaceOnTheNextRedial() {
        // Given
        fixture.r2.files.put("primary_conninfo", conninfo);
        redial.reconnect("r2");

        // When
        redial.reconnect("r2");

        // Then
        assertThat(fixture.r2.files).containsEntry("primary_conninfo", conninfo);
    }

    /**
     * Otherwise each redial would cause the standby to be revoked, and repointed to the same
     * primary.
     */
    @Test
    void shouldStillCountARedialedStandbyAsRepointed() throws NodeException {
        // Given
        try (ControlSession control = access.openControl("r2")) {
            new Repointing(access).repoint(control, fixture.rule, null);
        }

        // When
        redial.reconnect("r2");

        // Then
        try (ControlSession control = access.openControl("r2")) {
            assertThat(new Repointing(access).isRepointed(control, fixture.rule)).isTrue();
        }
    }

    /** A revoked standby must stay revoked (I4). */
    @Test
    void shouldNotSetAnUpstreamOnAStandbyThatHasNone() {
        // Given
        fixture.r2.files.put("primary_conninfo", "");

        // When
        String objection = redial.reconnect("r2");

        // Then
        assertThat(objection).isNull();
        assertThat(fixture.r2.files).containsEntry("primary_conninfo", "");
    }

    @Test
    void shouldReportWhyANodeCannotStoreTheSetting() {
        // Given
        fixture.r2.files.put("primary_conninfo", conninfo);
        fixture.r2.denied.add("primary_conninfo");

        // Then
        assertThat(redial.reconnect("r2")).contains("permission denied");
        assertThat(redial.reconnect("r1")).contains("refused");
    }

    @Test
    void shouldSkipANodeThatIsNotAStandby() {
        // Given
        fixture.r2.standby = false;

        // When
        String objection = redial.reconnect("r2");

        // Then
        assertThat(objection).isEqualTo("is not a standby");
        assertThat(fixture.r2.altered).isEmpty();
    }

    /** I11: a node rejects a decider whose epoch and token are below its promise. */
    @Test
    void shouldBeRefusedByAHigherPromise() {
        // Given
        fixture.r2.files.put("primary_conninfo", conninfo);
        fixture.r2.files.put(Promise.SETTING, "9_9");

        // When
        String objection = redial.reconnect("r2");

        // Then
        assertThat(objection).contains("9_9");
        assertThat(fixture.r2.altered).isEmpty();
    }
}
