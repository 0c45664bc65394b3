package io.pgbaton.cluster.access;

/**
 * Where a node listens.
 *
 * @param node the name in the spec
 */
public record NodeAddress(String node, String host, int port) {

    /** Host and port as they are written together, or the path of a Unix-domain socket. */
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
