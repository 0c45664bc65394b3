package io.pgbaton.lab;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * An {@link AdoptedLab} with all services that is shared by all test classes with a field of this
 * type. The first such class starts the lab, and it is closed after the last test (see {@link
 * LabOrder}). A class must revert any change that {@link Repair} does not undo, such as cluster
 * settings, or else use its own lab. A lab that cannot be repaired is replaced for the next class.
 */
public final class SharedLab extends AdoptedLab {

    private static final Namespace NAMESPACE = Namespace.create(SharedLab.class);
    private static final String KEY = "lab";

    /**
     * Holds the lab in the store of JUnit's launcher session, which closes it after all tests of
     * the run.
     */
    private record Running(Lab lab) implements AutoCloseable {

        @Override
        public void close() {
            lab.close();
        }
    }

    /** Creates the extension. The lab includes a gateway, although only one test class needs it. */
    public SharedLab() {
        super(everything -> everything.gateways(1).alertsSoon());
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        use(
                store(context)
                        .computeIfAbsent(KEY, key -> new Running(adopted()), Running.class)
                        .lab());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (beyondRepair()) {
            Running broken = store(context).remove(KEY, Running.class);
            if (broken != null) {
                broken.close();
            }
        }
    }

    private static Store store(ExtensionContext context) {
        return context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE);
    }
}
