package io.pgbaton.cli.keys;

import io.pgbaton.cluster.store.Key;
import java.util.regex.Pattern;

/**
 * Selects the etcd keys that {@code keys save} includes: the configuration and the recorded
 * decisions. Keys that are tied to a running process or that the services recompute are excluded.
 */
final class KeysToSave {

    private static final Pattern PATHS =
            Pattern.compile(
                    Pattern.quote(Key.ROOT)
                            + "(clusters/[^/]+/(spec|file|members|hold|topology|suspended|epochs/[^/]+"
                            + "|(rejoins|overrides)/[^/]+/[^/]+)"
                            + "|pools/[^/]+/[^/]+"
                            + "|receivers/declared/[^/]+"
                            + "|backups/[^/]+/(backup|drill)(-served)?)");

    private KeysToSave() {}

    static boolean is(String path) {
        return PATHS.matcher(path).matches();
    }
}
