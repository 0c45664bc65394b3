package io.pgbaton.lab.suite;

/**
 * One run of a unit.
 *
 * @param servers identifies the versions of the servers and the JDK that it ran with
 * @param startedMillis when it started, in milliseconds since 1970
 */
record Result(
        String unit,
        Fingerprint tested,
        String servers,
        long startedMillis,
        long seconds,
        Outcome outcome) {}
