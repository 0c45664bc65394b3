package io.pgbaton.connect.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.impl.NetSocketInternal;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.pgclient.impl.PgConnectionFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * Connects to servers whose identity is not verified. An impostor at a failed node's address could
 * ask for the password in clear text. The password is not sent if that node previously used another
 * authentication method ({@link AuthMethodHistory}). The Vert.x client has no setting for this,
 * unlike libpq with {@code require_auth}.
 */
final class UnverifiedServers extends PgConnectionFactory {

    private final AuthMethodHistory known;
    private final String server;

    private UnverifiedServers(Vertx vertx, PgConnectOptions options, AuthMethodHistory known) {
        super((VertxInternal) vertx, () -> Future.succeededFuture(options));
        this.known = known;
        this.server = options.getUser() + "@" + options.getHost() + ":" + options.getPort();
    }

    /**
     * Connects like {@link PgConnection#connect(Vertx, PgConnectOptions)}, but checks each request
     * for a clear-text password.
     */
    static Future<PgConnection> connect(
            Vertx vertx, PgConnectOptions options, AuthMethodHistory known) {
        return new UnverifiedServers(vertx, options, known)
                .connect(vertx.getOrCreateContext())
                .map(PgConnection.class::cast);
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
                                Object result = method.invoke(real, arguments);
                                return method.getName().equals("connect")
                                                && result instanceof Future<?> socket
                                        ? socket.map(this::watched)
                                        : result;
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private Object watched(Object socket) {
        ((NetSocketInternal) socket)
                .channelHandlerContext()
                .pipeline()
                .addBefore("handler", "pgbaton-login", new LoginWatch());
        return socket;
    }

    /**
     * Inspects and forwards the server's messages one by one, until authentication succeeds
     * (PostgreSQL manual, "Message Formats").
     */
    private final class LoginWatch extends ByteToMessageDecoder {

        private static final int AUTHENTICATION_OK = 0;
        private static final int CLEARTEXT_PASSWORD = 3;
        private static final int MD5_PASSWORD = 5;
        private static final int SASL = 10;

        private boolean begun;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            byte type = in.getByte(in.readerIndex());
            if (!begun && (type == 'S' || type == 'N')) {
                // The response to an SSLRequest is a single byte.
                begun = true;
                out.add(in.readRetainedSlice(1));
                return;
            }
            if (in.readableBytes() < 5) {
                return;
            }
            int length = 1 + in.getInt(in.readerIndex() + 1);
            if (length < 5 || in.readableBytes() < length) {
                return;
            }
            begun = true;
            int request = type == 'R' && length >= 9 ? in.getInt(in.readerIndex() + 5) : -1;
            if (request == MD5_PASSWORD || request == SASL) {
                known.recordChallengeResponse(server);
            }
            if (request == CLEARTEXT_PASSWORD && !known.allowsCleartextPassword(server)) {
                in.skipBytes(in.readableBytes());
                context.fireExceptionCaught(
                        new PgException(
                                "asks for the password in clear text, which it did not before, and has"
                                        + " not proven who it is; use sslmode verify-full"
                                        + " (docs/install/security.md)",
                                "FATAL",
                                "28P01",
                                ""));
                context.close();
                return;
            }
            out.add(in.readRetainedSlice(length));
            if (request == AUTHENTICATION_OK) {
                context.pipeline().remove(this);
            }
        }
    }
}
