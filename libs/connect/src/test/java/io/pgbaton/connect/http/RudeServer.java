package io.pgbaton.connect.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server on the loopback interface that misbehaves like a program that crashes, stalls or
 * sends endless data.
 */
public final class RudeServer implements AutoCloseable {

    /** The way in which the server misbehaves. */
    public enum Manner {
        /** Accepts the request and never responds. */
        SAYS_NOTHING(""),
        /** Stops in the middle of the response body, as if its host had died. */
        STOPS_IN_THE_BODY("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n{\"nodes\":["),
        /** Keeps sending single bytes slowly, so that the connection is never idle. */
        DRIPS("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n"),
        /** Sends an endless response body as fast as possible. */
        BABBLES("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");

        private final String beginning;

        Manner(String beginning) {
            this.beginning = beginning;
        }
    }

    private final ServerSocket listener;
    private final Manner manner;
    private final CountDownLatch left = new CountDownLatch(1);

    public RudeServer(Manner manner) throws IOException {
        this.manner = manner;
        this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
    }

    /** Returns the server's address as {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Waits until a client has closed its connection. */
    public void awaitLeft() throws InterruptedException {
        left.await();
    }

    private void serve() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> answer(client));
            }
        } catch (IOException e) {
            // The server has been closed.
        }
    }

    private void answer(Socket client) {
        try (client;
                InputStream in = client.getInputStream();
                OutputStream out = client.getOutputStream()) {
            if (in.read() < 0) {
                return;
            }
            out.write(manner.beginning.getBytes(StandardCharsets.US_ASCII));
            switch (manner) {
                case SAYS_NOTHING, STOPS_IN_THE_BODY ->
                        in.transferTo(OutputStream.nullOutputStream());
                case DRIPS -> {
                    while (!left.await(20, TimeUnit.MILLISECONDS)) {
                        out.write(' ');
                    }
                }
                case BABBLES -> {
                    byte[] much = new byte[65_536];
                    while (left.getCount() > 0) {
                        out.write(much);
                    }
                }
            }
        } catch (IOException e) {
            // The client has disconnected.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        left.countDown();
    }

    @Override
    public void close() throws IOException {
        left.countDown();
        listener.close();
    }
}
