package io.aplomb.vip.virtualserver;

import io.aplomb.host.security.InsecureTrustManager;
import io.aplomb.vip.model.Checker.Target;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS client that accepts any certificate, as keepalived does. A check only tests whether the
 * server responds, and a real server's certificate names the service instead of the server.
 */
final class TrustingTls {

    private static final SSLContext CONTEXT = context();

    private TrustingTls() {}

    private static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new InsecureTrustManager()}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("TLS is not available", impossible);
        }
    }

    /**
     * Performs the TLS handshake on a connection. @param serverName the SNI name, or null for none
     */
    static Socket over(Socket plain, @Nullable String serverName, Target target)
            throws IOException {
        SSLSocket socket =
                (SSLSocket)
                        CONTEXT.getSocketFactory()
                                .createSocket(
                                        plain, target.address().toString(), target.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(serverName == null ? List.of() : List.of(name(serverName)));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Returns the SNI name for a virtual host, without any port. */
    private static SNIHostName name(String virtualHost) throws IOException {
        int colon = virtualHost.lastIndexOf(':');
        try {
            return new SNIHostName(colon < 0 ? virtualHost : virtualHost.substring(0, colon));
        } catch (IllegalArgumentException e) {
            throw new IOException("enable_sni: invalid host name: " + virtualHost, e);
        }
    }
}
