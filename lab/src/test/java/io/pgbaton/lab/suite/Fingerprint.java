package io.pgbaton.lab.suite;

import java.nio.file.Path;

/**
 * Identifies the files that were tested.
 *
 * @param sources a hash of all files except the documentation and the recorded durations
 * @param manual a hash of the documentation
 */
record Fingerprint(String sources, String manual) {

    static Fingerprint of(Path checkout) {
        return new Fingerprint(
                FileHashes.ofSources(checkout).combined(),
                FileHashes.ofManual(checkout).combined());
    }

    /** Returns the part of this fingerprint that the result of a unit depends on. */
    Fingerprint relevantTo(Unit unit) {
        return unit.readsManual() ? this : new Fingerprint(sources, "");
    }
}
