package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/** Reads and writes {@link SiteNote}s in the table {@code pgbaton.site_note}. */
final class Notes {
    static final String ALL = "select kind, note from pgbaton.site_note";

    /**
     * Creates the tables for two sites. The control role owns the schema, so adding a second site
     * needs no further grant.
     */
    static final String TABLES =
            """
            set synchronous_commit = local; set client_min_messages = warning;
            create table if not exists pgbaton.site (epoch bigint primary key, site text not null);
            create table if not exists pgbaton.site_note (kind text primary key, note text not null)\
            """;

    private static final Logger LOG = Logger.getLogger(Notes.class);
    private static final Map<String, Class<? extends SiteNote>> KINDS =
            Map.of(
                    "serving",
                    SiteNote.Serving.class,
                    "request",
                    SiteNote.Request.class,
                    "answer",
                    SiteNote.Answer.class,
                    "lost",
                    SiteNote.Lost.class,
                    "takeover",
                    SiteNote.Takeover.class);

    private Notes() {}

    /** Parses the result of {@link #ALL}, skipping notes that this version cannot read. */
    static List<SiteNote> read(Rows rows) {
        List<SiteNote> notes = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            Class<? extends SiteNote> kind = KINDS.get(rows.text(row, "kind"));
            try {
                if (kind != null) {
                    notes.add(Json.read(rows.text(row, "note"), kind));
                }
            } catch (IllegalArgumentException e) {
                LOG.debugf("skipped an unreadable site note cause=%s", e.getMessage());
            }
        }
        return notes;
    }

    /**
     * Writes a note on a primary, in a commit that waits for no standby. Fails if the primary is
     * fenced.
     */
    static void write(Session primary, SiteNote note, Duration timeout) throws NodeException {
        String kind =
                KINDS.entrySet().stream()
                        .filter(known -> known.getValue().isInstance(note))
                        .findFirst()
                        .orElseThrow()
                        .getKey();
        primary.query(
                "set synchronous_commit = local; insert into pgbaton.site_note values (%s, %s) on conflict (kind) do update set note = excluded.note"
                        .formatted(Sql.literal(kind), Sql.literal(Json.write(note))),
                timeout);
    }

    /**
     * Returns whether two values are equal in the JSON form stored in the database, in which times
     * are rounded.
     */
    static boolean equalAsJson(Object one, Object other) {
        return Json.write(one).equals(Json.write(other));
    }
}
