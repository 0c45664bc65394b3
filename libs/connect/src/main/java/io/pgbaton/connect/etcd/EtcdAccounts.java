package io.pgbaton.connect.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.Permission;
import io.grpc.MethodDescriptor;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Manages etcd's users for clients that are identified by the common name of their certificate.
 * Needs the role root. All methods are idempotent, and throw {@link StoreUnavailable} if etcd does
 * not respond.
 */
public final class EtcdAccounts {

    private static final String ROOT = "root";

    private final EtcdMembers members;

    /** Access to one key, or to all keys with a prefix. */
    public record Grant(String key, boolean prefix, boolean write) {

        private Permission toPermission() {
            ByteString start = EtcdRequests.bytes(key);
            return Permission.newBuilder()
                    .setKey(start)
                    .setRangeEnd(prefix ? EtcdRequests.prefixEnd(start) : ByteString.EMPTY)
                    .setPermType(write ? Permission.Type.READWRITE : Permission.Type.READ)
                    .build();
        }
    }

    EtcdAccounts(EtcdMembers members) {
        this.members = members;
    }

    /** Creates a user that may do everything. */
    public void ensureAdministrator(String user) {
        ensureUserWithRole(user, ROOT);
    }

    /**
     * Creates a user, and a role of the same name with these grants. Writes nothing if they exist,
     * because every change makes etcd reject the writes that are in flight.
     */
    public void ensureUser(String user, List<Grant> grants) {
        Optional<List<Permission>> existing =
                call(
                                "read role " + user,
                                AuthGrpc.getRoleGetMethod(),
                                AuthRoleGetRequest.newBuilder().setRole(user).build())
                        .map(AuthRoleGetResponse::getPermList);
        if (existing.isEmpty()) {
            call(
                    "add role " + user,
                    AuthGrpc.getRoleAddMethod(),
                    AuthRoleAddRequest.newBuilder().setName(user).build());
        }
        for (Grant grant : grants) {
            Permission wanted = grant.toPermission();
            if (!existing.orElse(List.of()).contains(wanted)) {
                call(
                        "grant " + grant.key(),
                        AuthGrpc.getRoleGrantPermissionMethod(),
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName(user)
                                .setPerm(wanted)
                                .build());
            }
        }
        ensureUserWithRole(user, user);
    }

    /** Deletes a user and its role. */
    public void deleteUser(String user) {
        call(
                "delete user " + user,
                AuthGrpc.getUserDeleteMethod(),
                AuthUserDeleteRequest.newBuilder().setName(user).build());
        call(
                "delete role " + user,
                AuthGrpc.getRoleDeleteMethod(),
                AuthRoleDeleteRequest.newBuilder().setRole(user).build());
    }

    /** Makes etcd enforce the roles. Creates the user root first, as etcd requires. */
    public void enableAuthentication() {
        ensureAdministrator(ROOT);
        call(
                "enable authentication",
                AuthGrpc.getAuthEnableMethod(),
                AuthEnableRequest.getDefaultInstance());
    }

    private void ensureUserWithRole(String user, String role) {
        Optional<List<String>> roles =
                call(
                                "read user " + user,
                                AuthGrpc.getUserGetMethod(),
                                AuthUserGetRequest.newBuilder().setName(user).build())
                        .map(answer -> List.copyOf(answer.getRolesList()));
        if (roles.isEmpty()) {
            // The password is discarded: the user logs in only with a certificate.
            call(
                    "add user " + user,
                    AuthGrpc.getUserAddMethod(),
                    AuthUserAddRequest.newBuilder()
                            .setName(user)
                            .setPassword(UUID.randomUUID().toString())
                            .build());
        }
        if (!roles.orElse(List.of()).contains(role)) {
            call(
                    "grant role " + role,
                    AuthGrpc.getUserGrantRoleMethod(),
                    AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
        }
    }

    /**
     * Returns the response, or empty if the user or role to read or delete is missing, or the one
     * to add exists.
     */
    private <Q, A> Optional<A> call(String what, MethodDescriptor<Q, A> method, Q request) {
        try {
            return Optional.of(
                    members.callAtMostOnce(what, member -> member.call(method, request)));
        } catch (CallFailed e) {
            if (e.reason().endsWith("name already exists")
                    || (e.reason().endsWith("name not found") && !what.startsWith("grant"))) {
                return Optional.empty();
            }
            throw CallFailed.toStoreException(what + ": rejected by etcd", e);
        }
    }
}
