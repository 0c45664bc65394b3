package io.pgbaton.connect.postgres;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Closes a connection whose query result exceeds a size limit, because the rows are buffered in
 * memory.
 */
final class AnswerLimit extends ChannelInboundHandlerAdapter {

    /**
     * The maximum result size in bytes. It is far larger than any expected result, such as the list
     * of all clients of a large pool.
     */
    static final long MAX_BYTES = 64L << 20;

    private final AtomicLong received = new AtomicLong();

    /** Resets the byte count for the next result. */
    void reset() {
        received.set(0);
    }

    boolean exceeded() {
        return received.get() > MAX_BYTES;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes
                && received.addAndGet(bytes.readableBytes()) > MAX_BYTES) {
            bytes.release();
            context.close();
            return;
        }
        context.fireChannelRead(message);
    }
}
