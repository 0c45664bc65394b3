package io.pgbaton.connect.etcd;

import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContextBuilder;
import io.pgbaton.cluster.tls.TlsFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;

/** Opens a gRPC channel to one etcd member. */
final class Channels {

    private static final int MAX_MESSAGE = 64 << 20;

    private Channels() {}

    /**
     * Opens a channel that sends the "hasleader" header with each call. A member without a leader
     * then fails calls immediately and ends its watches, instead of letting them hang (see etcd's
     * api/v3rpc/rpctypes/md.go). Callbacks run on Netty's threads and must not block.
     */
    static ManagedChannel open(Endpoint endpoint, TlsFiles tls, EtcdTimings timings) {
        NettyChannelBuilder builder =
                builder(endpoint)
                        .intercept(requireLeader())
                        .directExecutor()
                        .maxInboundMessageSize(MAX_MESSAGE)
                        // With an automatic window, gRPC sends a ping after each response.
                        .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                        .withOption(
                                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                (int) timings.connect().toMillis())
                        .keepAliveTime(timings.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(timings.connect().toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveWithoutCalls(true)
                        .disableRetry();
        if (!endpoint.tls()) {
            return builder.usePlaintext().build();
        }
        try {
            SslContextBuilder context =
                    GrpcSslContexts.forClient().trustManager(tls.trustManager());
            X509ExtendedKeyManager identity = tls.keyManager();
            if (identity != null) {
                context.keyManager(identity);
            }
            return builder.sslContext(context.build()).build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot initialize TLS for etcd", e);
        }
    }

    /**
     * Returns a channel builder for the endpoint. A numeric address is used directly, without a
     * name resolver.
     */
    private static NettyChannelBuilder builder(Endpoint endpoint) {
        if (!endpoint.hasNumericHost()) {
            return NettyChannelBuilder.forTarget(HostNames.target(endpoint));
        }
        try {
            InetAddress address = InetAddress.getByName(endpoint.host());
            return NettyChannelBuilder.forAddress(new InetSocketAddress(address, endpoint.port()));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("invalid IP address: " + endpoint.host(), e);
        }
    }

    private static ClientInterceptor requireLeader() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
