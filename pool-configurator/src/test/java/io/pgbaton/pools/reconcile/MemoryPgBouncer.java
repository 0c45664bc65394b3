package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.Fragment;
import io.pgbaton.pools.domain.PoolUse;
import io.pgbaton.pools.domain.ServerConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory PgBouncer with its include file, shared by any number of consoles. It tracks the
 * paused databases, the file's content, and a log that shows whether clients were ever resumed on a
 * former primary.
 */
final class MemoryPgBouncer {

    private final Map<String, String> loaded = new HashMap<>();
    private final Set<String> paused = new HashSet<>();
    private final List<ServerConnection> servers = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private String file = "";
    private boolean down;
    private boolean diskFull;
    private boolean deaf;
    private boolean inTransaction;
    private int reloads;
    private boolean renewalLocked;
    private List<PoolUse> pools = List.of();
    private int jitterMicros;

    synchronized void jitter(int micros) {
        jitterMicros = micros;
    }

    synchronized void edit(String text) {
        file = text;
    }

    synchronized String file() {
        return file;
    }

    synchronized void down(boolean is) {
        down = is;
    }

    synchronized void diskFull(boolean is) {
        diskFull = is;
    }

    /** Sets whether a client is running a transaction. */
    synchronized void inTransaction(boolean is) {
        inTransaction = is;
    }

    /** Sets whether a reload ignores the include file. */
    synchronized void deaf(boolean is) {
        deaf = is;
    }

    /** Simulates a restart: PgBouncer comes up unpaused, with the configuration on disk. */
    synchronized void restart() {
        paused.clear();
        servers.clear();
        load();
    }

    synchronized void pools(PoolUse... rows) {
        pools = List.of(rows);
    }

    synchronized void pauseByHand(String database) {
        paused.add(database);
    }

    synchronized void connect(ServerConnection server) {
        servers.add(server);
    }

    synchronized Set<String> paused() {
        return Set.copyOf(paused);
    }

    synchronized Map<String, String> loaded() {
        return Map.copyOf(loaded);
    }

    synchronized List<ServerConnection> servers() {
        return List.copyOf(servers);
    }

    synchronized List<String> log() {
        return List.copyOf(log);
    }

    synchronized int reloads() {
        return reloads;
    }

    private synchronized void unlockRenewal() {
        renewalLocked = false;
    }

    private void load() {
        if (!deaf) {
            loaded.clear();
            file.lines()
                    .filter(line -> line.contains(" = host="))
                    .map(line -> line.split("[ =]+"))
                    .forEach(words -> loaded.put(words[0], words[2]));
        }
    }

    private void dawdle() {
        int micros;
        synchronized (this) {
            micros = jitterMicros;
        }
        if (micros > 0) {
            try {
                Thread.sleep(
                        Duration.ofNanos(ThreadLocalRandom.current().nextInt(micros) * 1_000L));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void reach() throws ConsoleFailure {
        dawdle();
        synchronized (this) {
            if (down) {
                throw new ConsoleFailure("console is away", null);
            }
        }
    }

    Console console() {
        return new Console() {
            @Override
            public Map<String, DatabaseState> databases() throws ConsoleFailure {
                reach();
                synchronized (MemoryPgBouncer.this) {
                    Map<String, DatabaseState> found = new HashMap<>();
                    loaded.forEach((n, h) ->
                            found.put(n, new DatabaseState(n, h, 5432, paused.contains(n))));
                    return found;
                }
            }

            @Override
            public List<ServerConnection> servers() throws ConsoleFailure {
                reach();
                return MemoryPgBouncer.this.servers();
            }

            @Override
            public void pause(List<String> databases, Duration wait) throws ConsoleFailure {
                reach();
                synchronized (MemoryPgBouncer.this) {
                    paused.addAll(databases);
                    log.add("pause " + databases);
                }
            }

            @Override
            public boolean isDrained(List<String> databases) {
                synchronized (MemoryPgBouncer.this) {
                    return !inTransaction && paused.containsAll(databases);
                }
            }

            @Override
            public List<PoolUse> pools() {
                synchronized (MemoryPgBouncer.this) {
                    return pools;
                }
            }

            @Override
            public void reconnect(String database) {
                synchronized (MemoryPgBouncer.this) {
                    log.add("reconnect " + database);
                }
            }

            @Override
            public boolean isGloballyPaused() {
                return false;
            }

            @Override
            public void reload() throws ConsoleFailure {
                reach();
                synchronized (MemoryPgBouncer.this) {
                    reloads++;
                    load();
                    log.add("reload " + loaded.get("orders"));
                }
            }

            @Override
            public void resume(String database) throws ConsoleFailure {
                reach();
                synchronized (MemoryPgBouncer.this) {
                    paused.remove(database);
                    log.add("resume " + database + " at " + loaded.get(database));
                }
            }

            @Override
            public void killConnections(String database, List<ServerConnection> gone)
                    throws ConsoleFailure {
                reach();
                synchronized (MemoryPgBouncer.this) {
                    servers.removeAll(gone);
                    log.add("cut " + database + " " + gone.size());
                }
            }

            @Override
            public void keepConnected(List<String> databases) {}

            @Override
            public void close() {}
        };
    }

    FragmentFile fragment() {
        return new FragmentFile() {
            @Override
            public String read() {
                dawdle();
                return file();
            }

            @Override
            public boolean replace(Fragment fragment) throws IOException {
                dawdle();
                synchronized (MemoryPgBouncer.this) {
                    if (diskFull) {
                        throw new IOException("no space left on device; make room");
                    }
                    if (fragment.isOlderThan(file)) {
                        return false;
                    }
                    file = fragment.text();
                    log.add("write " + file.lines().findFirst().orElse(""));
                    return true;
                }
            }

            @Override
            public @Nullable Closeable tryLockRenewal() {
                synchronized (MemoryPgBouncer.this) {
                    if (renewalLocked) {
                        return null;
                    }
                    renewalLocked = true;
                    return MemoryPgBouncer.this::unlockRenewal;
                }
            }

            @Override
            public void syncDirectory() {}

            @Override
            public void close() {}
        };
    }
}
