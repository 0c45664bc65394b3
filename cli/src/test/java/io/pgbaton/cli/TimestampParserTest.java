package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampParserTest {

    private static final Instant TIME = Instant.parse("2026-12-22T07:49:52Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-22T07:49:52Z", // ISO 8601
                "2026-12-22t07:49:52z",
                "2026-12-22 07:49:52+00", // PostgreSQL
                "2026-12-22 13:19:52+05:30",
                "2026-12-22 13:19:52 +0530",
                "2026-12-22 02:49:52-05",
                "2026-12-22 07:49:52 UTC", // PostgreSQL's log
                "2026-12-22 08:49:52 CET",
                "Tue Dec 22 07:49:52 2026 UTC", // DateStyle Postgres
                "2026-12-22 07:49:52Z", // pgbaton status
                "Tue Dec 22 07:49:52 UTC 2026", // date
                "Tue Dec 22 07:49:52 AM UTC 2026",
                "Tue 22 Dec 2026 07:49:52 AM UTC",
                "Tue Dec 22 08:49:52 CET 2026",
                "Tue, 22 Dec 2026 07:49:52 +0000", // date -R
                "Tue 2026-12-22 07:49:52 UTC", // journalctl -o short-full, systemctl status
                "2026-12-22T07:49:52+0000", // journalctl -o short-iso
                "@1797925792", // date +@%s
                " 2026-12-22  07:49:52+00 "
            })
    void shouldReadTimesAsProgramsPrintThem(String text) {
        assertThat(TimestampParser.read(text)).isEqualTo(TIME);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-22 07:49:52.094199+00",
                "2026-12-22T07:49:52,094199+00:00",
                "Tue Dec 22 07:49:52.094199 2026 UTC"
            })
    void shouldKeepFractionalSeconds(String text) {
        assertThat(TimestampParser.read(text)).isEqualTo(TIME.plusNanos(94_199_000));
    }

    @Test
    void shouldParseAfternoonTimes() {
        assertThat(TimestampParser.read("Tue Dec 22 12:10:00 PM UTC 2026"))
                .isEqualTo("2026-12-22T12:10:00Z");
        assertThat(TimestampParser.read("Tue Dec 22 12:10:00 AM UTC 2026"))
                .isEqualTo("2026-12-22T00:10:00Z");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-12-22 07:49:52 | has no time zone; add Z for UTC",
                "Tue Dec 22 07:49:52 2026 | has no time zone; add Z for UTC",
                "2026-12-22 07:49:52 CST | CST is an ambiguous time zone; replace it with an offset",
                "2026-12-22 07:49:52 XYZ | XYZ is not a known time zone at that time",
                "Dec 22 07:49:52 | is not a time such as",
                "2026-02-30 07:49:52Z | is not a time such as",
                "22/12/2026 07:49:52Z | is not a time such as",
                "2026-12-22 | is not a time such as",
                "tonight | is not a time such as"
            })
    void shouldRejectATimeInsteadOfGuessing(String text, String advice) {
        assertThatThrownBy(() -> TimestampParser.read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(advice);
    }
}
