package io.pgbaton.connect.etcd;

import io.pgbaton.cluster.access.ServerAddress;

/**
 * The address at which an etcd member listens for clients.
 *
 * @param host the host name or IP address; an IPv6 address has no brackets
 */
record Endpoint(String host, int port, boolean tls) {

    private static final int DEFAULT_PORT = 2379;

    /**
     * Parses {@code host}, {@code host:port} or {@code http(s)://host:port}.
     *
     * @throws IllegalArgumentException if the text has none of these forms
     */
    static Endpoint parse(String text) {
        try {
            ServerAddress read = ServerAddress.parseHttp(text);
            return new Endpoint(
                    read.host(),
                    read.port() < 0 ? DEFAULT_PORT : read.port(),
                    read.scheme().equals("https"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid etcd endpoint: " + text, e);
        }
    }

    /** Returns whether the host is a numeric address, which needs no DNS lookup. */
    boolean hasNumericHost() {
        return ServerAddress.isIpLiteral(host);
    }

    @Override
    public String toString() {
        return ServerAddress.endpoint(host, port);
    }
}
