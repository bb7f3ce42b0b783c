package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handlers for the TLS defaults in {@code global} (manual 3.1 "ssl-..."). */
final class GlobalTlsDirectives {

    void register(Registry<GlobalDraft> registry) {
        CertificateSearchDraft.register(registry);
        TlsTuningDraft.register(registry);
        registry.on(
                "ssl-server-verify",
                (line, global) -> {
                    global.verifyServers =
                            line.oneOf("verify mode", List.of("none", "required"))
                                    .equals("required");
                    line.end();
                });
        registry.on(
                "ssl-watch-files",
                (line, global) -> {
                    global.watchesFiles = line.oneOf("state", List.of("on", "off")).equals("on");
                    line.end();
                });

        registry.on("ca-base", (line, global) -> global.caBase = line.text("a directory"));
        registry.on("key-base", (line, global) -> global.keyBase = line.text("a directory"));
        registry.on("crt-base", (line, global) -> global.crtBase = line.text("a directory"));
        registry.on(
                "ssl-default-bind-ciphers",
                (line, global) -> global.bindCiphers = line.text("ciphers"));
        registry.on(
                "ssl-default-bind-ciphersuites",
                (line, global) -> global.bindCipherSuites = line.text("cipher suites"));
        registry.on(
                "ssl-default-bind-curves",
                (line, global) -> global.bindCurves = line.text("curves"));
        registry.on(
                "ssl-default-server-ciphers",
                (line, global) -> global.serverCiphers = line.text("ciphers"));
        registry.on(
                "ssl-default-server-ciphersuites",
                (line, global) -> global.serverCipherSuites = line.text("cipher suites"));
        registry.on(
                "ssl-default-server-curves",
                (line, global) -> global.serverCurves = line.text("curves"));
        registry.on(
                "ssl-default-bind-options",
                (line, global) -> {
                    Bounds bounds =
                            options(
                                    line,
                                    global.bindFlags,
                                    new Bounds(global.bindMinVersion, global.bindMaxVersion));
                    global.bindMinVersion = bounds.min;
                    global.bindMaxVersion = bounds.max;
                });
        registry.on(
                "ssl-default-server-options",
                (line, global) -> {
                    Bounds bounds =
                            options(
                                    line,
                                    global.serverFlags,
                                    new Bounds(global.serverMinVersion, global.serverMaxVersion));
                    global.serverMinVersion = bounds.min;
                    global.serverMaxVersion = bounds.max;
                });
    }

    private static final class Bounds {
        @Nullable String min;
        @Nullable String max;

        Bounds(@Nullable String min, @Nullable String max) {
            this.min = min;
            this.max = max;
        }
    }

    private static Bounds options(Line line, List<String> flags, Bounds bounds)
            throws InvalidLineException {

        while (line.hasNext()) {
            ConfigToken token = line.take("an option");
            String text = token.text();
            if (text.equals("ssl-min-ver")) {
                bounds.min = TlsVersions.read(line);
            } else if (text.equals("ssl-max-ver")) {
                bounds.max = TlsVersions.read(line);
            } else if (text.startsWith("force-tlsv1")) {
                bounds.min = TlsVersions.ofSuffix(text.substring("force-".length()));
                bounds.max = bounds.min;
            } else if (text.equals("no-tlsv13")) {
                bounds.max = "TLSv1.2";
            } else if (text.startsWith("no-tlsv1")) {
                bounds.min =
                        TlsVersions.above(
                                TlsVersions.ofSuffix(text.substring("no-".length())), bounds.min);
            } else if (FLAGS.contains(text)) {
                flags.add(text);
            } else if (!text.equals("no-sslv3")) {
                throw line.unknown(token, "TLS option", KNOWN);
            }
        }
        return bounds;
    }

    private static final List<String> FLAGS =
            List.of("no-tls-tickets", "prefer-client-ciphers", "strict-sni");

    private static final List<String> KNOWN =
            List.of(
                    "ssl-min-ver",
                    "ssl-max-ver",
                    "force-tlsv10",
                    "force-tlsv11",
                    "force-tlsv12",
                    "force-tlsv13",
                    "no-sslv3",
                    "no-tlsv10",
                    "no-tlsv11",
                    "no-tlsv12",
                    "no-tlsv13",
                    "no-tls-tickets",
                    "prefer-client-ciphers");
}
