package io.aplomb.monitoring.probe;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.host.probe.HttpProbe;
import io.aplomb.host.probe.TlsProbe;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Monitors for HTTP pages and TLS certificates. */
final class WebProbes {

    /** The alternative names dNSName and iPAddress (RFC 5280, section 4.2.1.6). */
    private static final Set<Object> HOST_NAME_TYPES = Set.of(2, 7);

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    /** Status codes that Mon accepts. */
    private static final String GOOD_STATUS = "200|30[12]|401";

    private static final int DEFAULT_EXPIRY_WARNING_DAYS = 14;

    private WebProbes() {}

    /**
     * Settings of an HTTP check.
     *
     * @param status the expected status code
     * @param content pattern expected in the head or body, or null
     */
    private record Pages(
            int port,
            int timeoutMs,
            List<String> paths,
            String agent,
            @Nullable String host,
            Pattern status,
            @Nullable Pattern content,
            boolean tls) {}

    /**
     * Creates {@code http.monitor [-p port] [-t seconds] [-u path]... [-a agent] [-m pattern]
     * [-o]}. Repeated {@code -u}, {@code -H host} and {@code -s status} are extensions.
     */
    static Probe http(List<String> arguments, boolean tls) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(
                        arguments, Set.of("p", "t", "u", "a", "m", "s", "H"), Set.of("o"));
        Pages pages =
                new Pages(
                        options.port("p", tls ? HTTPS : HTTP),
                        options.timeoutMs("t", 30),
                        options.has("u") ? options.all("u") : List.of("/"),
                        options.text("a").orElse("Aplomb"),
                        options.text("H").orElse(null),
                        pattern(options.text("s").orElse(GOOD_STATUS)),
                        options.has("m") ? pattern(options.text("m").orElse("")) : null,
                        tls);
        return hosts -> ParallelHostCheck.check(hosts, host -> all(host, pages));
    }

    private static Pattern pattern(String text) throws InvalidArgumentsException {
        try {
            return Pattern.compile(text, Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw new InvalidArgumentsException(
                    "'%s' is not a valid pattern: %s".formatted(text, e.getDescription()));
        }
    }

    private static String all(String host, Pages pages) throws IOException {
        StringBuilder details = new StringBuilder();
        for (String path : pages.paths()) {
            HttpProbe.Response received = get(host, path, pages);
            String response = new String(received.content().toArray(), StandardCharsets.UTF_8);
            String status = Integer.toString(received.status());
            if (received.status() == 0 || !pages.status().matcher(status).matches()) {
                String first = response.lines().findFirst().orElse("nothing");
                throw new UnexpectedResponseException(
                        "%s: unexpected response %s".formatted(path, first));
            }
            if (pages.content() != null && !pages.content().matcher(response).find()) {
                throw new UnexpectedResponseException(
                        "%s: '%s' not found in the response".formatted(path, pages.content()));
            }
            details.append(details.isEmpty() ? "" : ", ").append(path).append(' ');
            details.append(status);
        }
        return details.toString();
    }

    private static HttpProbe.Response get(String host, String path, Pages pages)
            throws IOException {
        String named = Objects.requireNonNullElse(pages.host(), host);
        try (Socket plain = Endpoint.of(host, pages.port(), pages.timeoutMs()).connect();
                Socket socket = pages.tls() ? tls(plain, named) : plain) {
            String request =
                    "GET %s HTTP/1.0\r\nHost: %s\r\nUser-Agent: %s\r\nConnection: close\r\n\r\n"
                            .formatted(path, named, pages.agent());
            return HttpProbe.fetchAll(socket, request);
        }
    }

    /**
     * Performs a handshake without verifying the certificate, which is the job of sslcert.monitor.
     */
    private static SSLSocket tls(Socket plain, String name) throws IOException {
        boolean isName = name.matches(".*[a-zA-Z].*") && name.indexOf(':') < 0;
        try {
            return TlsProbe.handshake(plain, isName ? new SNIHostName(name) : null);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Creates {@code sslcert.monitor [-p port] [-s 0|1] [-4]}. {@code -d days} sets how long before
     * expiry it fails.
     */
    static Probe certificate(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(arguments, Set.of("p", "s", "d", "t"), Set.of("4"));
        int port = options.port("p", HTTPS);
        int timeoutMs = options.timeoutMs("t", 30);
        Duration expiryWarning = Duration.ofDays(options.number("d", DEFAULT_EXPIRY_WARNING_DAYS));
        return hosts ->
                ParallelHostCheck.check(
                        hosts, host -> certificate(host, port, timeoutMs, expiryWarning));
    }

    private static String certificate(String host, int port, int timeoutMs, Duration expiryWarning)
            throws IOException {
        try (Socket plain = Endpoint.of(host, port, timeoutMs).connect();
                SSLSocket socket = tls(plain, host)) {
            X509Certificate own = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            Instant notBefore = own.getNotBefore().toInstant();
            Instant notAfter = own.getNotAfter().toInstant();
            Instant now = Instant.now();
            if (notBefore.isAfter(now)) {
                throw new UnexpectedResponseException(
                        "certificate is not valid until " + notBefore);
            }
            if (notAfter.isBefore(now.plus(expiryWarning))) {
                String verb = notAfter.isBefore(now) ? "expired" : "expires";
                throw new UnexpectedResponseException(
                        "certificate %s at %s".formatted(verb, notAfter));
            }
            if (!matchesHost(own, host)) {
                throw new UnexpectedResponseException("certificate does not match the host name");
            }
            return "expires at " + notAfter;
        } catch (GeneralSecurityException unreadable) {
            throw new IOException("cannot parse the certificate", unreadable);
        }
    }

    /**
     * Returns whether the certificate matches the host. A wildcard matches one label (RFC 6125,
     * section 6.4.3).
     */
    private static boolean matchesHost(X509Certificate certificate, String host)
            throws GeneralSecurityException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null) {
            String subject = certificate.getSubjectX500Principal().getName();
            // A comma after a backslash is part of a value (RFC 4514, section 2.4).
            return Arrays.stream(subject.split("(?<!\\\\),"))
                    .anyMatch(each -> isName(each, "CN=" + host));
        }
        return names.stream()
                .filter(name -> HOST_NAME_TYPES.contains(name.getFirst()))
                .map(name -> name.get(1).toString())
                .anyMatch(name -> isName(name, host) || isName(name, wildcardFor(host)));
    }

    private static boolean isName(String one, String other) {
        return one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT));
    }

    private static String wildcardFor(String host) {
        int dot = host.indexOf('.');
        return dot < 0 ? host : "*" + host.substring(dot);
    }
}
