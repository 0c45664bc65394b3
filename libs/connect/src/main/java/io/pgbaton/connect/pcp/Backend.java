package io.pgbaton.connect.pcp;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.Hosts;

/**
 * A PostgreSQL node as configured in pgpool-II.
 *
 * @param id the backend's number in pgpool.conf, such as 0 for {@code backend_hostname0}
 * @param host a host name, an IP address, or the directory of a Unix socket
 * @param application the {@code backend_application_name} from pgpool.conf, or empty if it is not
 *     set
 * @param attached whether pgpool uses the backend
 * @param optional whether the backend is meant to be detached while it is a standby
 */
public record Backend(
        int id, String host, int port, String application, boolean attached, boolean optional) {

    /** Returns {@code host:port}, as written in pgpool.conf. */
    public String endpoint() {
        return ServerAddress.endpoint(host, port);
    }

    /**
     * Returns whether the backend is on pgpool's own host, reached by a Unix socket or a loopback
     * address.
     */
    boolean local() {
        return host.startsWith("/") || Hosts.loopback(host);
    }
}
