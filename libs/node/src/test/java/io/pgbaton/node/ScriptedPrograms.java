package io.pgbaton.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A directory of shell scripts that stand in for PostgreSQL's programs. */
record ScriptedPrograms(Path bin) {

    /** The part of a psql script that describes a small server without tablespaces. */
    static final String LAYOUT =
            "case \"$*\" in *pg_tablespace*) cat layout 2>/dev/null || printf '17\\n0\\n'; exit ;; esac\n";

    /** Creates or replaces a program. */
    void define(String name, String script) {
        try {
            Path file = Files.createDirectories(bin).resolve(name);
            // Under mutation testing, a script can get an empty path. It must not write to the
            // checkout then.
            Files.writeString(file, "#!/bin/sh\ncd '" + bin + "' || exit\n" + script + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
