package io.pgbaton.operations.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests a playbook that applies its file on every run, while operators apply their own in between.
 */
class ToolFileTest {

    private static final String TOOL =
            ClusterFileTest.YAML
                    + """
                      pools:
                        - { name: rw, type: pgbouncer, admin: "127.0.0.21:6432", databases: [shop],
                            fragment: /etc/pgbouncer/rw.ini, credentials: { user: pool, passwordFile: /run/secrets/pool } }
                      backup: { engine: pgbackrest, repository: /etc/pgbackrest.conf, schedule: "0 2 * * *" }
                    """;

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldKeepOperatorChangesWhenTheToolReappliesTheSameFile() {
        // Given
        apply(TOOL);
        String theirs =
                TOOL.replace("0 2 * * *\"", "0 4 * * *\", keep: 30, drills: \"0 6 * * 0\"")
                                .replace("host: 127.0.0.13", "host: 127.0.0.13, priority: 50")
                                .replace("databases: [shop]", "databases: [shop, crm]")
                        + "  # Agreed with the shop's owners.\n"
                        + "  durability: { synchronousStandbys: 2 }\n"
                        + "  failover: { mode: manual }\n"
                        + "  rejoin: { reclone: automatic }\n";
        person(theirs);

        // When
        apply(TOOL);

        // Then
        assertThat(inForce()).isEqualTo(theirs);
    }

    @Test
    void shouldChangeWhatTheToolHasChangedAndNothingElse() {
        // Given
        apply(TOOL);
        person(TOOL + "  # Agreed with the shop's owners.\n  rejoin: { reclone: automatic }\n");
        String more =
                TOOL.replace(
                                "    - { name: pg3",
                                "    - { name: pg4, host: 127.0.0.14 }\n    - { name: pg3")
                        .replace("0 2 * * *", "0 5 * * *");

        // When
        Admitted admitted = admitted(more);

        // Then
        assertThat(admitted.changes())
                .contains("+ nodes.pg4.host: 127.0.0.14")
                .noneMatch(change -> change.contains("reclone"));
        admitted.store(Requester.selfDeclared("playbook", null), NOON);
        assertThat(inForce())
                .contains("0 5 * * *", "Agreed with the shop's owners", "reclone: automatic");
    }

    @Test
    void shouldRefuseAndNameKeysThatBothHaveChanged() {
        // Given
        apply(TOOL);
        person(TOOL.replace("0 2 * * *", "0 4 * * *"));

        // When
        Checked checked = file(TOOL.replace("0 2 * * *", "0 5 * * *")).check(store, null);

        // Then
        assertThat(checked).isInstanceOf(Refused.class);
        assertThat(((Refused) checked).objections())
                .containsExactly(
                        "spec.backup.schedule: 0 5 * * * in the file, but currently 0 4 * * *");
    }

    @Test
    void shouldRemoveWhatTheToolDroppedAndNotRestoreWhatAnOperatorRemoved() {
        // Given
        String four =
                TOOL.replace(
                        "    - { name: pg3",
                        "    - { name: pg4, host: 127.0.0.14 }\n    - { name: pg3");
        apply(four);
        person(four.replaceAll("(?m)^  backup:.*\\n", ""));

        // When
        apply(TOOL);

        // Then
        assertThat(inForce()).doesNotContain("pg4").doesNotContain("backup:").contains("pg3");
    }

    @Test
    void shouldOnlyAddMissingKeysIfTheToolsPreviousFileIsUnknown() {
        // Given
        person(
                ClusterFileTest.YAML.replace("127.0.0.13 }", "127.0.0.13, region: north }")
                        + "  rejoin: { reclone: automatic }\n");

        // When
        apply(TOOL);

        // Then
        assertThat(inForce())
                .contains("region: north", "reclone: automatic", "fragment: /etc/pgbouncer/rw.ini");
    }

    @Test
    void shouldRefuseAndNameDifferingKeysIfTheirAuthorIsUnknown() {
        // Given
        person(TOOL.replace("0 2 * * *", "0 4 * * *"));

        // When
        Checked checked = file(TOOL).check(store, null);

        // Then
        assertThat(((Refused) checked).objections())
                .containsExactly(
                        "spec.backup.schedule: 0 2 * * * in the file, but currently 0 4 * * *");
    }

    private String inForce() {
        return store.get(Key.spec("orders")).orElseThrow().value().yaml();
    }

    private void person(String yaml) {
        Checked checked = ClusterFile.read(yaml, "a test").check(store, null);
        assertThat(((Admitted) checked).store(Requester.selfDeclared("ann", null), NOON))
                .isPresent();
    }

    private void apply(String yaml) {
        assertThat(admitted(yaml).store(Requester.selfDeclared("playbook", null), NOON))
                .isPresent();
    }

    private Admitted admitted(String yaml) {
        return (Admitted) file(yaml).check(store, null);
    }

    private static ClusterFile file(String yaml) {
        return ClusterFile.read(yaml, "a test").appliedByTool("playbook");
    }
}
