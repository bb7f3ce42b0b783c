package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.expr.pattern.BadPatternException;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.tls.AlpnChallenges;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Challenge responses that the listeners serve to the authority for one order. They survive
 * configuration reloads. Thread-safe.
 */
final class ChallengeResponses {

    private final Map<String, String> thumbprintsByToken = new HashMap<>();
    private final Set<String> domains = new HashSet<>();
    private PatternSet tokens;
    private AlpnChallenges challenges;

    ChallengeResponses(PatternSet tokens, AlpnChallenges challenges) {
        this.tokens = tokens;
        this.challenges = challenges;
    }

    /** Publishes the response to an HTTP-01 challenge. */
    synchronized void publish(String token, String thumbprint) throws BadPatternException {
        tokens.add(token, thumbprint);
        thumbprintsByToken.put(token, thumbprint);
    }

    /** Publishes the validation certificate for a TLS-ALPN-01 challenge. */
    synchronized void publish(String domain, X509Certificate certificate, PrivateKey key)
            throws IOException, GeneralSecurityException {
        challenges.add(domain, certificate, key);
        domains.add(domain);
    }

    /** Removes all published responses once validation has finished. */
    synchronized void withdraw() {
        thumbprintsByToken.keySet().forEach(tokens::remove);
        thumbprintsByToken.clear();
        domains.forEach(challenges::remove);
        domains.clear();
    }

    /**
     * Publishes the responses in a new configuration as well. Returns false if its map rejects the
     * tokens.
     */
    synchronized boolean moveTo(PatternSet newTokens, AlpnChallenges newChallenges) {
        try {
            for (Map.Entry<String, String> each : thumbprintsByToken.entrySet()) {
                newTokens.add(each.getKey(), each.getValue());
            }
        } catch (BadPatternException rejected) {
            return false;
        }
        domains.forEach(domain -> newChallenges.copy(domain, challenges));
        tokens = newTokens;
        challenges = newChallenges;
        return true;
    }
}
