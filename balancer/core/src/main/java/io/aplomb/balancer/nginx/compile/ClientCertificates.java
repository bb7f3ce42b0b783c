package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Translator of {@code ssl_verify_client}. The handshake verifies any certificate that the client
 * presents. A rule of the server that the request names then requires one, so a client cannot
 * bypass the requirement with a different SNI name.
 */
final class ClientCertificates {

    private static final List<String> MODES = List.of("on", "off", "optional", "optional_no_ca");

    /** The OpenSSL errors that mean only that no trusted authority was found. */
    private static final String NO_AUTHORITY = "18,19,20,21";

    private static final int DEFAULT_DEPTH = 1;

    private ClientCertificates() {}

    /**
     * Returns the tokens to add to the {@code bind} line of these servers.
     *
     * @param path makes a file name absolute
     */
    static List<String> bindTokens(
            List<VirtualServer> servers,
            Function<ConfigToken, String> path,
            NginxDiagnostics findings)
            throws InvalidLineException {
        List<String> agreed = List.of();
        for (VirtualServer server : servers) {
            ConfigToken mode = server.level().value("ssl_verify_client").orElse(null);
            if (mode == null || mode.is("off")) {
                continue;
            }
            if (!MODES.contains(mode.text())) {
                throw findings.unknown(mode, "mode", mode.text(), MODES);
            }
            List<String> tokens = new ArrayList<>(List.of("verify", "optional"));
            ConfigToken authorities = server.level().value("ssl_client_certificate").orElse(null);
            if (mode.is("optional_no_ca")) {
                tokens.addAll(
                        List.of("crt-ignore-err", NO_AUTHORITY, "ca-ignore-err", NO_AUTHORITY));
            } else if (authorities == null) {
                throw findings.refuse(
                        mode,
                        "no CA is configured for client certificates",
                        "write: ssl_client_certificate FILE;");
            }
            if (authorities != null) {
                tokens.addAll(List.of("ca-file", path.apply(authorities)));
            }
            server.level()
                    .value("ssl_trusted_certificate")
                    .ifPresent(file -> tokens.addAll(List.of("ca-verify-file", path.apply(file))));
            server.level()
                    .value("ssl_crl")
                    .ifPresent(file -> tokens.addAll(List.of("crl-file", path.apply(file))));
            tokens.addAll(List.of("verify-depth", String.valueOf(depth(server, findings))));
            if (!agreed.isEmpty() && !agreed.equals(tokens)) {
                throw findings.refuse(
                        authorities == null ? mode : authorities,
                        "another server at this address has different client verification settings",
                        "give each its own address, or both the same ssl_client_certificate,"
                                + " ssl_trusted_certificate, ssl_crl and ssl_verify_depth;"
                                + " optional_no_ca must apply to all or none");
            }
            agreed = tokens;
        }
        return agreed;
    }

    private static int depth(VirtualServer server, NginxDiagnostics findings)
            throws InvalidLineException {
        ConfigToken configured = server.level().value("ssl_verify_depth").orElse(null);
        return configured == null
                ? DEFAULT_DEPTH
                : Quantities.number(configured, configured.text(), 0, Integer.MAX_VALUE, findings);
    }

    /**
     * Rejects clients without a certificate if the server requires one. As in nginx, this does not
     * apply on a port without TLS.
     */
    static void require(VirtualServer server, RuleCondition guard, LocalResponses responses) {
        if (server.level().isOn("ssl_verify_client", false)) {
            responses.page(guard.and("ssl_fc").andNot("ssl_c_used"), server.at(), 400);
        }
    }
}
