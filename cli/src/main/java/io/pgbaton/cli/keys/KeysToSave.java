package io.pgbaton.cli.keys;

import io.pgbaton.cluster.store.Key;
import java.util.regex.Pattern;

/**
 * Which keys are worth saving: what people have declared, and what was decided. Not those that are
 * bound to a running process, nor what is found out anew.
 */
final class KeysToSave {

    private static final Pattern PATHS =
            Pattern.compile(
                    Pattern.quote(Key.ROOT)
                            + "(clusters/[^/]+/(spec|file|members|hold|topology|epochs/[^/]+"
                            + "|(rejoins|overrides)/[^/]+/[^/]+)"
                            + "|pools/[^/]+/[^/]+"
                            + "|receivers/declared/[^/]+"
                            + "|backups/[^/]+/(backup|drill)(-served)?)");

    private KeysToSave() {}

    static boolean is(String path) {
        return PATHS.matcher(path).matches();
    }
}
