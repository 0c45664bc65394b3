package io.pgbaton.gateway.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualTest {

    /** Alerts link to these headings. */
    @ParameterizedTest
    @CsvSource({"refusals.md, disk-full", "backups.md, backup-failed"})
    void shouldHaveWhatAlertsLinkTo(String page, String heading) {
        assertThat(Manual.html(page).orElseThrow()).contains("<h3 id=\"" + heading + "\">");
    }

    @Test
    void shouldShowTables() {
        assertThat(Manual.html("gateway.md").orElseThrow()).contains("<td>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none.md", "../application.properties", "refusals", ""})
    void shouldReturnNothingForOtherNames(String name) {
        assertThat(Manual.html(name)).isEmpty();
    }
}
