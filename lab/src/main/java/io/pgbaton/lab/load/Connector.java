package io.pgbaton.lab.load;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens an application connection, through a pool or directly. */
@FunctionalInterface
public interface Connector {
    Connection connect() throws SQLException;
}
