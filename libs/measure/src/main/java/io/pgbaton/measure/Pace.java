package io.pgbaton.measure;

import java.time.Duration;

/**
 * The intervals and timeouts of a switchover measurement.
 *
 * @param pause a writer's pause between two statements
 * @param retry the delay after a failed login, and between two polls of the health-monitors
 * @param start how long the writers may take to begin committing
 * @param before how long each writer commits before the switchover is requested
 * @param after how long each writer must commit without an error after the switchover, because a
 *     load balancer may close sessions late
 * @param comeback how long after the switchover the writers may take to commit again
 * @param timeout the timeout for everything else
 */
record Pace(
        Duration pause,
        Duration retry,
        Duration start,
        Duration before,
        Duration after,
        Duration comeback,
        Duration timeout) {

    static final Pace DEFAULT =
            new Pace(
                    Duration.ofMillis(10),
                    Duration.ofMillis(100),
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(10));
}
