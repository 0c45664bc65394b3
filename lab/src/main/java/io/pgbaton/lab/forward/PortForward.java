package io.pgbaton.lab.forward;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A separate process that listens on an address of the machine and forwards connections to the lab.
 * That also works into the lab's network namespace, because a socket stays in the namespace in
 * which it was created (setns(2)).
 */
public final class PortForward {

    private static final int CLONE_NEWNET = 0x40000000;

    private PortForward() {}

    /**
     * Forwards connections until killed.
     *
     * @param arguments the listening address and the preferred port, the file to which the actual
     *     port is written, the target host and port, and the file descriptor of the lab's network
     *     namespace if it has one
     */
    public static void main(String[] arguments) throws IOException {
        ServerSocket outside =
                listen(InetAddress.getByName(arguments[0]), Integer.parseInt(arguments[1]));
        if (arguments.length > 5) {
            enter(Integer.parseInt(arguments[5]));
        }
        InetSocketAddress inside =
                new InetSocketAddress(arguments[3], Integer.parseInt(arguments[4]));
        Path file = Path.of(arguments[2]);
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(fresh, Integer.toString(outside.getLocalPort()));
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        while (true) {
            Socket browser = outside.accept();
            // A new thread inherits the network namespace of the thread that starts it.
            Thread.ofPlatform().daemon().start(() -> forward(browser, inside));
        }
    }

    private static ServerSocket listen(InetAddress address, int wanted) throws IOException {
        try {
            return new ServerSocket(wanted, 50, address);
        } catch (IOException e) {
            return new ServerSocket(0, 50, address);
        }
    }

    private static void enter(int network) {
        Linker linker = Linker.nativeLinker();
        int refused;
        try {
            refused =
                    (int)
                            linker.downcallHandle(
                                            linker.defaultLookup().findOrThrow("setns"),
                                            FunctionDescriptor.of(
                                                    ValueLayout.JAVA_INT,
                                                    ValueLayout.JAVA_INT,
                                                    ValueLayout.JAVA_INT))
                                    .invokeExact(network, CLONE_NEWNET);
        } catch (Throwable e) {
            throw new IllegalStateException("setns cannot be called", e);
        }
        if (refused != 0) {
            throw new IllegalStateException("the lab's network cannot be entered");
        }
    }

    private static void forward(Socket browser, InetSocketAddress inside) {
        try (browser;
                Socket gateway = new Socket()) {
            gateway.connect(inside, 5_000);
            Thread back = Thread.ofPlatform().daemon().start(() -> pass(gateway, browser));
            pass(browser, gateway);
            back.join();
        } catch (IOException e) {
            // The gateway is down, so the browser's connection is closed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void pass(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            close(from);
            close(to);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is already closed.
        }
    }
}
