package io.aplomb.host.probe;

import io.aplomb.host.security.InsecureTrustManager;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS client that accepts any certificate, as keepalived and Mon do. A check tests whether one
 * server responds, and that server's certificate usually names the service instead of the server.
 */
public final class TlsProbe {

    private TlsProbe() {}

    /**
     * Performs a full handshake on a connection. Closing the result closes the connection.
     *
     * @param serverName the server name to send (RFC 6066 section 3), or null for none
     * @throws IOException if the handshake fails or times out
     */
    public static SSLSocket handshake(Socket plain, @Nullable SNIHostName serverName)
            throws IOException {
        // A new context has no session to resume. A resumed session would report the previous
        // certificate after a renewal.
        SSLSocketFactory factory = context().getSocketFactory();
        String peer = plain.getInetAddress().getHostAddress();
        SSLSocket socket = (SSLSocket) factory.createSocket(plain, peer, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(serverName == null ? List.of() : List.of(serverName));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new InsecureTrustManager()}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("TLS is not available", impossible);
        }
    }
}
