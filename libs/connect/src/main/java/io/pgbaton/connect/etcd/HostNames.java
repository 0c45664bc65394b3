package io.pgbaton.connect.etcd;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.connect.dns.HostResolver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names of etcd members through the {@link HostResolver} at each reconnect.
 * gRPC's own resolver rejects some names that hosts have in practice, such as those containing
 * {@code _}.
 */
final class HostNames extends NameResolverProvider {

    private static final String SCHEME = "pgbaton-host";

    /** A priority below that of gRPC's default resolver, which handles targets without a scheme. */
    private static final int PRIORITY = 1;

    private static final HostNames INSTANCE = new HostNames();

    private HostNames() {}

    /** Returns the gRPC target string for opening a channel to a member through this resolver. */
    static String target(Endpoint endpoint) {
        HostResolver.shared().cacheForOutage(endpoint.host());
        NameResolverRegistry.getDefaultRegistry().register(INSTANCE);
        return SCHEME + ":///" + endpoint;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new Resolver(ServerAddress.parse(target.getPath().substring(1)), args);
    }

    /**
     * Resolves one member's host name. gRPC calls its methods sequentially, and they must not
     * block.
     */
    private static final class Resolver extends NameResolver {

        private final ServerAddress member;
        private final Args args;
        private @Nullable Listener2 listener;

        Resolver(ServerAddress member, Args args) {
            this.member = member;
            this.args = args;
        }

        @Override
        public String getServiceAuthority() {
            return member.toString();
        }

        @Override
        public void start(Listener2 reported) {
            listener = reported;
            refresh();
        }

        @Override
        public void refresh() {
            var _ =
                    HostResolver.shared()
                            .resolve(member.host())
                            .handleAsync(this::result, Thread::startVirtualThread)
                            .thenAccept(found ->
                                    args.getSynchronizationContext()
                                            .execute(() -> notifyListener(found)));
        }

        private void notifyListener(ResolutionResult found) {
            Listener2 reported = listener;
            if (reported != null) {
                reported.onResult(found);
            }
        }

        private ResolutionResult result(
                @Nullable List<InetAddress> addresses, @Nullable Throwable unused) {
            StatusOr<List<EquivalentAddressGroup>> groups =
                    addresses == null
                            ? StatusOr.fromStatus(
                                    Status.UNAVAILABLE.withDescription(
                                            member.host() + " cannot be resolved"))
                            : StatusOr.fromValue(
                                    addresses.stream()
                                            .map(found ->
                                                    new InetSocketAddress(found, member.port()))
                                            .map(EquivalentAddressGroup::new)
                                            .toList());
            return ResolutionResult.newBuilder().setAddressesOrError(groups).build();
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
