package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pgbaton.cluster.domain.Lsn;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RowsTest {

    @Test
    void shouldConvertValuesToTheirTypes() {
        assertThat(value("5000000000").bigint(0, "value")).isEqualTo(5_000_000_000L);
        assertThat(value("1/A").lsn(0, "value")).isEqualTo(new Lsn((1L << 32) + 10));
        assertThat(value("t").isTrue(0, "value")).isTrue();
        assertThat(value("f").isFalse(0, "value")).isTrue();
    }

    @Test
    void shouldTakeNullAsNeitherTrueNorFalse() {
        assertThat(value(null).isTrue(0, "value")).isFalse();
        assertThat(value(null).isFalse(0, "value")).isFalse();
    }

    @Test
    void shouldDistinguishNullFromTheWordNull() {
        assertThat(value("null").text(0, "value")).isEqualTo("null");
        assertThat(value(null).textOrEmpty(0, "value")).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> value(null).text(0, "value"))
                .withMessage("column value of [value] is NULL");
        assertThatIllegalArgumentException().isThrownBy(() -> value(null).firstColumn());
        assertThatIllegalArgumentException().isThrownBy(() -> value(null).singleText());
    }

    private static Rows value(@Nullable String value) {
        return new Rows(List.of("value"), List.of(Arrays.<@Nullable String>asList(value)));
    }
}
