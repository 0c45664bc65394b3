package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Records whether all servers of a lab have the normal scheduling priority. */
public record EqualPriorities(RunFolder run) {

    public void enable() {
        RunFolder.writeAtomically(file(), "");
    }

    public boolean enabled() {
        return Files.exists(file());
    }

    /** Returns the priority of a server that has the given one in other labs. */
    public Priority priority(Priority otherwise) {
        return enabled() ? Priority.USUAL : otherwise;
    }

    private Path file() {
        return run.folder().resolve("equal-priorities");
    }
}
