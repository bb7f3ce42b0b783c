package io.aplomb.cluster.store.ratis;

import java.security.cert.X509Certificate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Authorizes every message that the store's server receives. The check in the TLS handshake is not
 * enough, because connections and their streams outlast the removal of a member.
 */
public final class RequestAuthorization implements ServerInterceptor {
    private final Function<X509Certificate, BooleanSupplier> permissions;

    private RequestAuthorization(Function<X509Certificate, BooleanSupplier> permissions) {
        this.permissions = permissions;
    }

    /**
     * Adds the check to the parameters of a server that uses TLS.
     *
     * @param permissions returns, for a peer's certificate, the check to run for each message
     */
    public static void install(
            Parameters parameters, Function<X509Certificate, BooleanSupplier> permissions) {
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, _) -> server.intercept(new RequestAuthorization(permissions)));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        BooleanSupplier permitted = permission(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (!refused && !permitted.getAsBoolean()) {
                    refused = true;
                    call.close(
                            Status.PERMISSION_DENIED.withDescription("not a member"),
                            new Metadata());
                }
                if (!refused) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private BooleanSupplier permission(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return session == null
                    ? () -> false
                    : permissions.apply((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException anonymous) {
            return () -> false;
        }
    }
}
