package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsServer;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Versions and ciphers, in HAProxy's words, for Netty's builder. */
final class TlsParameters {

    static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    /** HAProxy's own floor since 2.2. */
    private static final String DEFAULT_MINIMUM = "TLSv1.2";

    /** OpenSSL's order, so that clients get what they got from HAProxy. */
    private static final String DEFAULT_CIPHERS =
            "ECDHE+AESGCM+AES256:ECDHE+CHACHA20:ECDHE+AESGCM:ECDHE+AES:"
                    + "kRSA+AESGCM+AES256:kRSA+AESGCM:kRSA+AES:!PSK";

    /**
     * Chooses none, but leaves all in OpenSSL's order for the words that follow and stand for
     * several: ciphers that are taken out with a minus keep their places.
     */
    private static final String OPENSSL_ORDER =
            "ECDHE+AESGCM+AES256:ECDHE+CHACHA20:ECDHE+AESGCM:ECDHE+AES256:ECDHE+AES:"
                    + "kRSA+AESGCM+AES256:kRSA+AESGCM:kRSA+AES256:ALL:-ALL:";

    /** Groups of OpenSSL that lists often have beside others, and BoringSSL has not. */
    private static final Pattern FOREIGN_GROUP = Pattern.compile("(?i)x448|ffdhe.*|brainpool.*");

    private TlsParameters() {}

    static SslProvider provider() {
        return OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK;
    }

    static void apply(SslContextBuilder builder, TlsServer.Negotiation negotiation) {
        builder.sslProvider(provider())
                .protocols(versions(negotiation.minVersion(), negotiation.maxVersion()));
        // Callbacks run at once: as tasks they would run on the same loop, only later.
        builder.option(OpenSslContextOption.USE_TASKS, false);
        if (negotiation.curves() != null) {
            String[] groups =
                    split(negotiation.curves()).stream()
                            .filter(FOREIGN_GROUP.asMatchPredicate().negate())
                            .toArray(String[]::new);
            if (groups.length == 0) {
                throw new IllegalArgumentException(
                        "BoringSSL has none of the curves " + negotiation.curves());
            }
            builder.option(OpenSslContextOption.GROUPS, groups);
        }
        if (!OpenSsl.isAvailable() && negotiation.ciphers() != null) {
            List<String> wanted = split(negotiation.ciphers());
            builder.ciphers(
                    null,
                    (_, _, supported) ->
                            supported.stream()
                                    .filter(
                                            suite ->
                                                    !suite.contains("_WITH_")
                                                            || wanted.contains(
                                                                    CipherNames.openSsl(suite)))
                                    .toArray(String[]::new));
        }
    }

    /**
     * A {@code ciphers} setting without what only OpenSSL knows: security levels and system
     * profiles.
     */
    static String cipherString(@Nullable String ciphers) {
        String known =
                ciphers == null ? "" : ciphers.replaceAll(":?(@SECLEVEL=[0-9]|PROFILE=SYSTEM)", "");
        if (known.isEmpty()) {
            return DEFAULT_CIPHERS;
        }
        // BoringSSL knows DEFAULT only as the first word, and no minus beside its groups.
        return known.contains("[") ? known : OPENSSL_ORDER + known.replaceFirst("^DEFAULT", "ALL");
    }

    /** In TLS 1.3, as OpenSSL does unless told otherwise. */
    static boolean prefersAes256(TlsServer.Negotiation wanted) {
        return wanted.cipherSuites() == null || wanted.cipherSuites().startsWith("TLS_AES_256");
    }

    /** From the lowest to the highest, both included; {@code SSLv3} is the lowest we speak. */
    static List<String> versions(@Nullable String minVersion, @Nullable String maxVersion) {
        int from = index(minVersion == null ? DEFAULT_MINIMUM : minVersion, 0);
        int to = index(maxVersion == null ? VERSIONS.getLast() : maxVersion, VERSIONS.size() - 1);
        return from <= to ? VERSIONS.subList(from, to + 1) : List.of(VERSIONS.get(to));
    }

    private static int index(String version, int fallback) {
        int index = VERSIONS.indexOf(version.equals("TLSv1.0") ? "TLSv1" : version);
        return index < 0 ? fallback : index;
    }

    /** Those of {@code curves}, by the names of RFC 8446 section 4.2.7. */
    static List<String> standardCurves(TlsServer.Negotiation wanted) {
        return split(wanted.curves()).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .map(name -> name.replaceFirst("^(?:p-|prime)([0-9]+)(?:v1)?$", "secp$1r1"))
                .toList();
    }

    static List<String> split(@Nullable String names) {
        return names == null ? List.of() : List.of(names.split(":"));
    }
}
