package io.pgbaton.lab.suite;

/**
 * One run of a unit.
 *
 * @param servers identifies the versions of the servers and the JDK that it ran with
 * @param startedMillis when it started, in milliseconds since 1970
 * @param seconds how long it ran, without the start of its environment
 */
record Result(
        String unit,
        Fingerprint tested,
        String servers,
        long startedMillis,
        long seconds,
        Outcome outcome) {}
