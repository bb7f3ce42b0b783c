package io.aplomb.balancer.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Result of verifying a peer's certificate chain.
 *
 * @param path the chain from the leaf upwards, as far as issuers were found
 * @param violations the errors in OpenSSL's reporting order; empty for a valid chain
 */
record Verification(List<X509Certificate> path, List<Violation> violations) {

    static final Verification NONE = new Verification(List.of(), List.of());

    /** An error and the depth of the certificate that has it. */
    record Violation(VerifyError error, int depth) {
        int code() {
            return error.code();
        }
    }

    Optional<Violation> firstAtLeaf() {
        return violations.stream().filter(violation -> violation.depth == 0).findFirst();
    }

    Optional<Violation> firstAbove() {
        return violations.stream().filter(violation -> violation.depth > 0).findFirst();
    }
}
