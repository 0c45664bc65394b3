package io.pgbaton.lab;

import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.host.RunFolder;

/**
 * The state of a lab when a test failed. It becomes part of the failure, because the output of the
 * tests may be all that remains of a run on another machine.
 */
public final class FailureDetails extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private FailureDetails(String details) {
        super(details, null, false, false);
    }

    /**
     * Adds the output of {@code pgbaton status} and the directory of the logs to a failure. Later
     * labs do not delete these logs.
     */
    public static void addTo(Throwable failure, Lab lab) {
        lab.run().keep();
        failure.addSuppressed(
                new FailureDetails(
                        "the lab's logs are in %s, and its status is:%n%s"
                                .formatted(
                                        RunFolder.seenFromOutside(lab.run().logs()),
                                        LabAdoption.status(lab))));
    }
}
