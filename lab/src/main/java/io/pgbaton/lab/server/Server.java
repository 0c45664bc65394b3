package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Launch;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * One server process of the lab. Implementations are stateless: a running server is looked up each
 * time it is needed.
 */
public interface Server {

    /**
     * Returns the server's name, which is unique in the lab and also names its log, directory and
     * pid file.
     */
    String name();

    /** Returns the host on which the server runs. */
    String host();

    /** Returns the addresses on which the server listens. */
    List<InetSocketAddress> addresses();

    /** Creates the server's directory and files. Called only before the first start. */
    void prepare();

    Launch launch();

    /** Returns whether the server responds to clients. Must return within a second. */
    boolean ready();

    /** Returns the maximum startup time on a busy machine. */
    default Duration startTimeout() {
        return Duration.ofSeconds(180);
    }

    /** Returns the signal that shuts the server down cleanly. */
    default String stopSignal() {
        return "TERM";
    }

    /**
     * Returns whether this is an infrastructure server that others depend on. The remaining servers
     * start after these are ready.
     */
    default boolean isInfrastructure() {
        return true;
    }

    /**
     * Returns whether the server's JVM is recording an AOT cache, which requires a clean shutdown.
     */
    default boolean recording() {
        return false;
    }

    /** Saves the recorded AOT cache. Called after the server has exited. */
    default void keepRecording() {}
}
