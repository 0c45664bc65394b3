package io.pgbaton.connect.dns;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@link InetAddress} use the {@link HostResolver}. Kafka's client and Java's HTTP client
 * accept no other resolver. The JDK loads this class as a service provider (JEP 418).
 */
public final class CachingResolverProvider extends InetAddressResolverProvider {
    private static volatile CachedName.@Nullable Lookup builtIn;

    @Override
    public String name() {
        return "pgbaton";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        // The builder of a native executable loads this provider too. The cache and its threads
        // must not become part of the executable.
        if ("buildtime".equals(System.getProperty("org.graalvm.nativeimage.imagecode"))) {
            return configuration.builtinResolver();
        }
        // The JDK's own cache comes first, and would hide a new address for 30 s.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        return new Resolver(configuration.builtinResolver());
    }

    /**
     * Resolves a name as the operating system does, without any cache. May block for a long time.
     */
    static List<InetAddress> systemLookup(String name) throws UnknownHostException {
        if (builtIn == null) {
            installProvider();
        }
        CachedName.Lookup lookup = builtIn;
        return lookup == null ? List.of(InetAddress.getAllByName(name)) : lookup.addresses(name);
    }

    /**
     * Makes the JDK load this provider. The JDK does so at the first lookup, using the calling
     * thread's context class loader.
     */
    private static void installProvider() {
        Thread.currentThread()
                .setContextClassLoader(CachingResolverProvider.class.getClassLoader());
        try {
            InetAddress.getAllByName("localhost");
        } catch (UnknownHostException e) {
            // Even a failed lookup installs the provider.
        }
    }

    private record Resolver(InetAddressResolver system) implements InetAddressResolver {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                throws UnknownHostException {
            // The policy is the same in every call.
            builtIn = name -> system.lookupByName(name, policy).toList();
            try {
                return HostResolver.shared().resolve(host).join().stream();
            } catch (CompletionException e) {
                Throwable cause = e.getCause();
                throw new UnknownHostException(cause == null ? host : cause.getMessage());
            }
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return system.lookupByAddress(address);
        }
    }
}
