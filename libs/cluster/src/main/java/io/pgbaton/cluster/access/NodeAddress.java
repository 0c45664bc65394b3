package io.pgbaton.cluster.access;

/**
 * The address at which a PostgreSQL node listens.
 *
 * @param node the node's name in the cluster file
 */
public record NodeAddress(String node, String host, int port) {

    /** Returns {@code host:port}, or the path of the Unix-domain socket. */
    public String endpoint() {
        return UnixSockets.isDirectory(host)
                ? UnixSockets.file(host, port).toString()
                : ServerAddress.endpoint(host, port);
    }

    @Override
    public String toString() {
        return node + " (" + endpoint() + ")";
    }
}
