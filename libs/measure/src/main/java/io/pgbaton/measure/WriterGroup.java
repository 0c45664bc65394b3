package io.pgbaton.measure;

import io.pgbaton.connect.node.NodeDialer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The test writers of one measurement. */
final class WriterGroup {

    private static final int WRITERS = 4;

    private final ClientEndpoint endpoint;
    private final NodeDialer dialer;
    private final Pace pace;
    private final Waits waits;
    private final List<Writer> writers = new ArrayList<>();

    WriterGroup(ClientEndpoint endpoint, NodeDialer dialer, Pace pace, Waits waits) {
        this.endpoint = endpoint;
        this.dialer = dialer;
        this.pace = pace;
        this.waits = waits;
    }

    /**
     * Starts the writers, and waits until all of them commit steadily.
     *
     * @throws MeasurementException if a write fails or blocks
     */
    void start(ScratchTable table) {
        long began = System.nanoTime();
        IntStream.rangeClosed(1, WRITERS)
                .forEach(id -> writers.add(new Writer(id, endpoint, dialer, table, pace)));
        writers.forEach(Writer::start);
        boolean known =
                waits.await(
                        pace.start().plus(pace.before()),
                        () ->
                                writes().firstFailure().isPresent()
                                        || writes().steady(began, 0, pace.before()));
        Optional<Attempt> failure = writes().firstFailure();
        if (failure.isPresent()) {
            throw new MeasurementException(
                    "writes through %s already fail before the switchover: %s"
                            .formatted(endpoint, failure.get().error()));
        }
        if (!known) {
            throw new MeasurementException(
                    "writes through %s already block before the switchover; check that the pool can serve %s more clients"
                            .formatted(endpoint, WRITERS));
        }
    }

    /** Returns the attempts of all writers so far. */
    Writes writes() {
        return new Writes(writers.stream().map(Writer::attempts).toList());
    }

    /** Stops the writers, and waits for them to end. */
    void stop() {
        writers.forEach(Writer::stop);
        long deadline = System.nanoTime() + pace.timeout().toNanos();
        try {
            for (Writer writer : writers) {
                writer.awaitEnd(deadline);
            }
        } catch (InterruptedException e) {
            waits.interrupt();
        }
    }
}
