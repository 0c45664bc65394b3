package io.pgbaton.connect.postgres;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.impl.NetSocketInternal;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.impl.PgConnectionFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * One login and its socket. The Vert.x client cannot cancel a login, so this class takes the socket
 * when it connects, and can close it in any phase. Thread-safe.
 */
final class PendingLogin {

    /**
     * The seconds of silence before a TCP keepalive, and between two of them, during the login. A
     * frozen server's kernel answers them. A lost host does not, so its login ends within seconds.
     */
    private static final int KEEPALIVE_SECONDS = 2;

    private static final int KEEPALIVE_COUNT = 3;

    private final ClientTls tls;
    private final @Nullable ChannelHandler guard;
    private final LongSupplier nanoTime;
    private final long began;
    private final CompletableFuture<PgConnection> result = new CompletableFuture<>();
    private volatile @Nullable Duration took;
    private volatile @Nullable Channel channel;
    private volatile boolean closed;

    private PendingLogin(ClientTls tls, @Nullable ChannelHandler guard, LongSupplier nanoTime) {
        this.tls = tls;
        this.guard = guard;
        this.nanoTime = nanoTime;
        this.began = nanoTime.getAsLong();
    }

    /**
     * Begins a login.
     *
     * @param guard inspects the server's messages, or null
     * @param nanoTime a monotonic clock
     */
    static PendingLogin begin(
            Vertx vertx,
            PgConnectOptions options,
            ClientTls tls,
            @Nullable ChannelHandler guard,
            LongSupplier nanoTime) {
        tls.set(options);
        PendingLogin login = new PendingLogin(tls, guard, nanoTime);
        login.new Factory(vertx, options)
                .connect(vertx.getOrCreateContext())
                .map(PgConnection.class::cast)
                .onComplete(_ -> login.took = login.duration())
                .onSuccess(login.result::complete)
                .onFailure(login.result::completeExceptionally);
        return login;
    }

    ClientTls tls() {
        return tls;
    }

    CompletableFuture<PgConnection> result() {
        return result;
    }

    /** Returns how long the login took, or has taken so far. */
    Duration duration() {
        Duration ended = took;
        return ended == null ? Duration.ofNanos(nanoTime.getAsLong() - began) : ended;
    }

    /** Returns whether the login has succeeded, and its connection is still open. */
    boolean isConnected() {
        Channel open = channel;
        return result.state() == CompletableFuture.State.SUCCESS && open != null && open.isActive();
    }

    /** Closes the socket, or makes it close as soon as it connects. Does not wait. */
    void close() {
        closed = true;
        Channel open = channel;
        if (open != null) {
            open.eventLoop().execute(() -> open.unsafe().close(open.unsafe().voidPromise()));
        }
    }

    private Future<Object> adopt(Object socket) {
        Channel connected = ((NetSocketInternal) socket).channelHandlerContext().channel();
        channel = connected;
        if (closed) {
            close();
            return Future.failedFuture("the login was abandoned");
        }
        var config = connected.config();
        var idle = NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE);
        Integer usual = config.getOption(idle);
        if (usual != null) {
            config.setOption(idle, KEEPALIVE_SECONDS);
            // A session outlasts a short outage, during which a long statement may be running.
            result.thenRun(() -> config.setOption(idle, usual));
        }
        config.setOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_SECONDS);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEPALIVE_COUNT);
        if (guard != null) {
            connected.pipeline().addBefore("handler", "pgbaton-login", guard);
        }
        return Future.succeededFuture(socket);
    }

    /** The client's connection factory, with a TCP client that hands each socket to this login. */
    private final class Factory extends PgConnectionFactory {

        Factory(Vertx vertx, PgConnectOptions options) {
            super((VertxInternal) vertx, () -> Future.succeededFuture(options));
        }

        @Override
        protected NetClient netClient(NetClientOptions options) {
            NetClient real = super.netClient(options);
            return (NetClient)
                    Proxy.newProxyInstance(
                            NetClient.class.getClassLoader(),
                            new Class<?>[] {NetClient.class},
                            (proxy, method, arguments) -> {
                                try {
                                    Object returned = method.invoke(real, arguments);
                                    return method.getName().equals("connect")
                                                    && returned instanceof Future<?> socket
                                            ? socket.compose(PendingLogin.this::adopt)
                                            : returned;
                                } catch (InvocationTargetException e) {
                                    throw e.getCause();
                                }
                            });
        }
    }
}
