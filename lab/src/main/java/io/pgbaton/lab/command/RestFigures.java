package io.pgbaton.lab.command;

import io.pgbaton.lab.rest.Cost;
import java.util.function.ToDoubleFunction;

/** The resource measurements of a component, with the names used in the table and the JSON file. */
enum RestFigures {
    /** CPU usage, in percent of one core. */
    CORE("corePercent", Cost::corePercent),
    /**
     * The proportional set size (PSS) of all the component's processes, in which shared pages are
     * divided among their users.
     */
    MEMORY("pssMiB", Cost::memory),
    /** The highest peak resident set size of any of the component's processes. */
    LARGEST("largestRssMiB", Cost::largest);

    private final String key;
    private final ToDoubleFunction<Cost> figure;

    RestFigures(String key, ToDoubleFunction<Cost> figure) {
        this.key = key;
        this.figure = figure;
    }

    /** Returns the name used in the table and the JSON file. */
    String key() {
        return key;
    }

    double of(Cost cost) {
        return figure.applyAsDouble(cost);
    }
}
