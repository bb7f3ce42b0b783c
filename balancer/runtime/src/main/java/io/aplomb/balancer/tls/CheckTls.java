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
 * How checks of a server speak TLS: verified as its traffic is (manual 5.2 "check-ssl").
 *
 * @param versions of the protocol, in the JDK's words
 * @param suites likewise; empty for the JDK's own choice
 */
public record CheckTls(SSLContext context, List<String> versions, List<String> suites) {

    public CheckTls {
        versions = List.copyOf(versions);
        suites = List.copyOf(suites);
    }

    /**
     * Makes the socket to shake hands on, over one that is connected; closing it closes that.
     *
     * @param host where it is connected to
     * @param serverName sent to the server, null for none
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

    /** The JDK's own refuses underscores and addresses, which configurations do have. */
    private static final class AnyHostName extends SNIServerName {
        AnyHostName(String name) {
            super(StandardConstants.SNI_HOST_NAME, name.getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
