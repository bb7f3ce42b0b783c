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
 * What the listeners show to an authority for one order, whichever configuration is in force. Any
 * thread.
 */
final class Proofs {

    private final Map<String, String> thumbprintsByToken = new HashMap<>();
    private final Set<String> domains = new HashSet<>();
    private PatternSet tokens;
    private AlpnChallenges challenges;

    Proofs(PatternSet tokens, AlpnChallenges challenges) {
        this.tokens = tokens;
        this.challenges = challenges;
    }

    /** For HTTP-01. */
    synchronized void show(String token, String thumbprint) throws BadPatternException {
        tokens.add(token, thumbprint);
        thumbprintsByToken.put(token, thumbprint);
    }

    /** For TLS-ALPN-01. */
    synchronized void show(String domain, X509Certificate proof, PrivateKey key)
            throws IOException, GeneralSecurityException {
        challenges.add(domain, proof, key);
        domains.add(domain);
    }

    /** The authority has decided. */
    synchronized void withdraw() {
        thumbprintsByToken.keySet().forEach(tokens::remove);
        thumbprintsByToken.clear();
        domains.forEach(challenges::remove);
        domains.clear();
    }

    /** Has another configuration show them too; false when its map takes no tokens. */
    synchronized boolean moveTo(PatternSet newTokens, AlpnChallenges newChallenges) {
        try {
            for (Map.Entry<String, String> each : thumbprintsByToken.entrySet()) {
                newTokens.add(each.getKey(), each.getValue());
            }
        } catch (BadPatternException unfit) {
            return false;
        }
        domains.forEach(domain -> newChallenges.copy(domain, challenges));
        tokens = newTokens;
        challenges = newChallenges;
        return true;
    }
}
