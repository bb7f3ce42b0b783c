package io.aplomb.balancer.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings for a server's checks, with the same verification as its traffic (manual 5.2,
 * "check-ssl").
 *
 * @param versions the protocol versions, by their JDK names
 * @param suites the cipher suites, by their JDK names; empty for the JDK's defaults
 */
public record CheckTls(SSLContext context, List<String> versions, List<String> suites) {

    public CheckTls {
        versions = List.copyOf(versions);
        suites = List.copyOf(suites);
    }

    /**
     * Layers a TLS socket over a connected one, without starting the handshake. Closing it closes
     * both.
     *
     * @param host the host to which the socket is connected
     * @param serverName the SNI name, or null for none
     */
    public SSLSocket over(Socket connected, String host, @Nullable String serverName)
            throws IOException {

        SSLSocket tls =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(
                                        connected,
                                        serverName == null ? host : serverName,
                                        connected.getPort(),
                                        true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(versions.toArray(String[]::new));
        if (!suites.isEmpty()) {
            parameters.setCipherSuites(suites.toArray(String[]::new));
        }
        parameters.setServerNames(
                serverName == null ? List.of() : List.of(new AnyHostName(serverName)));

        tls.setSSLParameters(parameters);
        return tls;
    }

    /**
     * SNI name without validation; the JDK's class rejects underscores and addresses, which
     * configurations contain.
     */
    private static final class AnyHostName extends SNIServerName {
        AnyHostName(String name) {
            super(StandardConstants.SNI_HOST_NAME, name.getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
