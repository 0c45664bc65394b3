package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads {@code spec.backup}. */
final class BackupReader {

    private static final String DAILY = "0 2 * * *";

    private static final ScalarReader<Backup.Engine> ENGINE =
            ScalarReader.oneOf(Backup.Engine.class, Map.of());

    private static final ScalarReader<Backup.Source> SOURCE =
            ScalarReader.oneOf(Backup.Source.class, Map.of());

    private static final ScalarReader<ZoneId> ZONE =
            scalar -> {
                String value = scalar.getValue();
                try {
                    return ZoneId.of(value);
                } catch (DateTimeException e) {
                    throw new ScalarReader.Refused(
                            "\""
                                    + ScalarReader.abbreviate(value)
                                    + "\" is not a valid time zone; use a name such as Europe/Berlin or UTC");
                }
            };

    private BackupReader() {}

    /**
     * Reads the backup configuration. Returns null if the section is absent, or if a stored file
     * names a backup tool that only a later version supports; this version then takes no backups of
     * the cluster.
     */
    static @Nullable Backup read(Section spec, String cluster) {
        Section section = spec.optionalSection("backup");
        if (!spec.has("backup") || section.isLater("engine", Backup.Engine.class)) {
            return null;
        }
        ZoneId zone = section.optional("timeZone", ZoneOffset.UTC, ZONE);
        Schedule daily = new Schedule(DAILY, zone);
        Schedule drills = section.optional("drills", daily, times(zone));
        Backup.Engine engine = section.required("engine", Backup.Engine.PGBACKREST, ENGINE);
        boolean files = engine == Backup.Engine.PGBACKREST;
        if (!files) {
            rejectUnsupportedByWalG(section);
        }
        Schedule incremental =
                files && section.has("incremental")
                        ? section.optional("incremental", daily, times(zone))
                        : null;
        Backup backup =
                new Backup(
                        engine,
                        section.required("repository", Path.of("/"), ScalarReader.absolutePath()),
                        files ? section.optional("stanza", cluster, ValueSyntax.NODE) : cluster,
                        section.optional("schedule", daily, times(zone)),
                        incremental,
                        files
                                ? section.optional("from", Backup.Source.PRIMARY, SOURCE)
                                : Backup.Source.PRIMARY,
                        section.has("drills") ? drills : null,
                        section.optional("keep", 7, ScalarReader.integer(1, 9999)));
        section.reportUnknownKeys();
        return backup;
    }

    /**
     * Rejects the options that WAL-G cannot support. It copies over the replication protocol, which
     * sends a full backup of the primary.
     */
    private static void rejectUnsupportedByWalG(Section section) {
        section.rejectInapplicable(
                "incremental",
                "pgbaton takes only full backups with WAL-G; remove the key, or use engine: pgbackrest");
        section.rejectInapplicable(
                "from",
                "pgbaton backs up only the primary with WAL-G; remove the key, or use engine: pgbackrest");
    }

    private static ScalarReader<Schedule> times(ZoneId zone) {
        return scalar -> {
            String value = scalar.getValue();
            try {
                return new Schedule(value, zone);
            } catch (IllegalArgumentException e) {
                throw new ScalarReader.Refused(
                        "\""
                                + ScalarReader.abbreviate(value)
                                + "\" is not a valid cron schedule; specify minute, hour, day of month, month and day of"
                                + " week, for example \""
                                + DAILY
                                + "\" for every day at 02:00");
            }
        };
    }
}
