package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SqlTest {

    @Test
    void aRoleIsFoundByItsExactName() {
        // When
        String roles = Sql.roles(List.of("pgbaton", "O'Neil \"ha\""));

        // Then
        assertThat(roles).isEqualTo("('\"pgbaton\"'::regrole, '\"O''Neil \"\"ha\"\"\"'::regrole)");
    }
}
