package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.spec.ReceiverSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Runs one worker for each declared receiver, and replaces it when the receiver's definition
 * changes.
 */
final class Workers {

    private final Function<ReceiverSpec, ReceiverWorker> factory;
    private final Map<String, ReceiverWorker> workers = new HashMap<>();

    /**
     * @param factory creates and starts a worker
     */
    Workers(Function<ReceiverSpec, ReceiverWorker> factory) {
        this.factory = factory;
    }

    /**
     * Starts and stops workers to match the currently declared receivers, which are given by name.
     */
    void reconcile(Map<String, ReceiverSpec> declared) {
        for (ReceiverWorker worker : Map.copyOf(workers).values()) {
            String name = worker.receiver().name();
            if (!worker.receiver().equals(declared.get(name))) {
                worker.close();
                workers.remove(name);
            }
        }
        declared.forEach(
                (name, receiver) -> workers.computeIfAbsent(name, n -> factory.apply(receiver)));
    }

    void wake() {
        workers.values().forEach(ReceiverWorker::wake);
    }

    void close() {
        workers.values().forEach(ReceiverWorker::close);
    }
}
