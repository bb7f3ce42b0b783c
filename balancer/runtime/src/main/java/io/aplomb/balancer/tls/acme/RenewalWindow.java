package io.aplomb.balancer.tls.acme;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JSON;

/**
 * The period in which an authority wants a certificate to be renewed. It moves the period into the
 * past if it has revoked the certificate, or is about to. Immutable.
 *
 * <p>Source: RFC 9773, "ACME Renewal Information (ARI) Extension", section 4.
 *
 * @param retryAfter when the authority wants to be asked again; null if it does not say
 */
record RenewalWindow(Instant start, Instant end, @Nullable Instant retryAfter) {

    /** The time until the next request, if the authority names none or has not answered. */
    static final Duration USUAL_INTERVAL = Duration.ofHours(6);

    /** The bounds of the time that the authority can name (section 4.3.2). */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);

    private static final Duration LONGEST_INTERVAL = Duration.ofDays(1);

    /**
     * Asks for the window of a certificate, which needs no account. Blocks the calling thread.
     *
     * @return empty if the authority lacks this extension
     * @throws AcmeException also if the authority has not issued the certificate
     */
    static Optional<RenewalWindow> request(Session session, X509Certificate certificate)
            throws AcmeException, IOException {
        Optional<URL> base = session.resourceUrlOptional(Resource.RENEWAL_INFO);
        if (base.isEmpty()) {
            return Optional.empty();
        }
        String path =
                base.get().toString().replaceFirst("/?$", "/")
                        + AcmeUtils.getRenewalUniqueIdentifier(certificate);
        try (Connection connection = session.connect()) {
            connection.sendRequest(URI.create(path).toURL(), session, null);
            JSON window = connection.readJsonResponse().get("suggestedWindow").asObject();
            Instant start = window.get("start").asInstant();
            Instant end = window.get("end").asInstant();
            if (!end.isAfter(start)) {
                throw new AcmeException("the renewal window ends before it starts");
            }
            return Optional.of(
                    new RenewalWindow(start, end, connection.getRetryAfter().orElse(null)));
        }
    }

    /**
     * Returns the time at which to renew. The serial number chooses it, so that it is spread over
     * the window, and is yet the same after each request and on each balancer.
     */
    Instant timeFor(BigInteger serial) {
        long lengthS = Math.max(1, Duration.between(start, end).toSeconds());
        return start.plusSeconds(new SplittableRandom(serial.longValue()).nextLong(lengthS));
    }

    /** Returns the time of the next request. */
    Instant nextRequest(Instant now) {
        Duration wanted = retryAfter == null ? USUAL_INTERVAL : Duration.between(now, retryAfter);
        return now.plusSeconds(
                Math.clamp(
                        wanted.toSeconds(),
                        SHORTEST_INTERVAL.toSeconds(),
                        LONGEST_INTERVAL.toSeconds()));
    }
}
