package io.aplomb.balancer.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * What was found of a peer's chain.
 *
 * @param path from the peer's own certificate up, as far as issuers were found
 * @param faults in the order in which OpenSSL reports them; none for a good chain
 */
record Verification(List<X509Certificate> path, List<Fault> faults) {

    static final Verification NONE = new Verification(List.of(), List.of());

    /** An error, and the place in the path of the certificate that has it. */
    record Fault(VerifyError error, int depth) {
        int code() {
            return error.code();
        }
    }

    Optional<Fault> firstAtLeaf() {
        return faults.stream().filter(fault -> fault.depth == 0).findFirst();
    }

    Optional<Fault> firstAbove() {
        return faults.stream().filter(fault -> fault.depth > 0).findFirst();
    }
}
