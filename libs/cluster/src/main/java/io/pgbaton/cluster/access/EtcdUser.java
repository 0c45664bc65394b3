package io.pgbaton.cluster.access;

import java.nio.file.Path;

/**
 * The credentials of an etcd user.
 *
 * @param passwordFile the password file; read at each login, so that a rotated password is picked
 *     up
 */
public record EtcdUser(String name, Path passwordFile) {}
