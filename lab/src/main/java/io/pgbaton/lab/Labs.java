package io.pgbaton.lab;

import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.util.Optional;

/** Finds the labs that other processes started. */
public final class Labs {

    private Labs() {}

    /**
     * Returns the lab that {@code ./pgbaton lab up} or {@code demo --keep} left running, if any.
     */
    public static Optional<Lab> running() {
        return RunFolder.current()
                .filter(run -> new HostGroups(run).populated())
                .flatMap(run -> LabState.read(run).map(state -> Lab.attach(state, run)));
    }

    /** Returns the running lab, or throws a {@link LabFailure} if there is none. */
    public static Lab require() {
        return running()
                .orElseThrow(
                        () -> new LabFailure("no lab is running", "Start one: ./pgbaton lab up"));
    }

    /** Throws a {@link LabFailure} if a lab that commands connect to is already running. */
    public static void requireNone() {
        sweepOrphans();
        running()
                .ifPresent(lab -> {
                    throw new LabFailure(
                            "a lab is already running: " + lab.run().name(),
                            "Inspect it with ./pgbaton lab status, or stop it with ./pgbaton lab down");
                });
    }

    /** Shuts down labs whose owning process was killed before it could clean up. */
    static void sweepOrphans() {
        for (RunFolder run : RunFolder.all()) {
            LabState.read(run)
                    .filter(LabState::orphaned)
                    .filter(state -> new HostGroups(run).populated())
                    .ifPresent(state -> Lab.attach(state, run).close());
        }
    }
}
