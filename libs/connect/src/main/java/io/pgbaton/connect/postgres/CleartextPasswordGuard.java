package io.pgbaton.connect.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.vertx.pgclient.PgException;
import java.util.List;

/**
 * Guards a login to a server whose identity is not verified. An impostor at a failed node's address
 * could ask for the password in clear text. The password is not sent if that node previously used
 * another authentication method ({@link AuthMethodHistory}). The Vert.x client has no setting for
 * this, unlike libpq with {@code require_auth}.
 *
 * <p>The guard inspects and forwards the server's messages one by one, until authentication
 * succeeds (PostgreSQL manual, "Message Formats").
 */
final class CleartextPasswordGuard extends ByteToMessageDecoder {

    private static final int AUTHENTICATION_OK = 0;
    private static final int CLEARTEXT_PASSWORD = 3;
    private static final int MD5_PASSWORD = 5;
    private static final int SASL = 10;

    private final AuthMethodHistory methodHistory;
    private final String server;
    private boolean begun;

    /**
     * @param server the role and the address, as the history records them
     */
    CleartextPasswordGuard(AuthMethodHistory methodHistory, String server) {
        this.methodHistory = methodHistory;
        this.server = server;
    }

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
            methodHistory.recordChallengeResponse(server);
        }
        if (request == CLEARTEXT_PASSWORD && !methodHistory.allowsCleartextPassword(server)) {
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
