package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.expr.pattern.BadPatternException;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.model.AcmeAuthority;
import io.aplomb.balancer.tls.AlpnChallenges;
import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Challenge responses that the listeners serve to the authority for one certificate. They survive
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

    /** Publishes the response to a challenge. */
    synchronized void publish(AcmeAuthority.Challenge kind, Challenge challenge)
            throws IOException, GeneralSecurityException {
        switch (kind) {
            case HTTP_01 -> addToken(challenge.name(), challenge.response());
            case TLS_ALPN_01 -> {
                challenges.add(challenge.name(), challenge.response());
                domains.add(challenge.name());
            }
        }
    }

    private synchronized void addToken(String token, String thumbprint) throws IOException {
        try {
            tokens.add(token, thumbprint);
            thumbprintsByToken.put(token, thumbprint);
        } catch (BadPatternException rejected) {
            throw new IOException(
                    "cannot add the token to the map: " + rejected.reason(), rejected);
        }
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
