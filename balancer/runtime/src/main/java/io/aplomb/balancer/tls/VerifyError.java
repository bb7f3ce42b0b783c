package io.aplomb.balancer.tls;

/** Certificate verification errors with the codes of OpenSSL 3 ({@code X509_V_ERR_*}). */
enum VerifyError {
    UNABLE_TO_GET_ISSUER_CERT(2),
    UNABLE_TO_GET_CRL(3),
    CERT_SIGNATURE_FAILURE(7),
    CRL_SIGNATURE_FAILURE(8),
    CERT_NOT_YET_VALID(9),
    CERT_HAS_EXPIRED(10),
    CRL_NOT_YET_VALID(11),
    CRL_HAS_EXPIRED(12),
    DEPTH_ZERO_SELF_SIGNED_CERT(18),
    SELF_SIGNED_CERT_IN_CHAIN(19),
    UNABLE_TO_GET_ISSUER_CERT_LOCALLY(20),
    UNABLE_TO_VERIFY_LEAF_SIGNATURE(21),
    CERT_CHAIN_TOO_LONG(22),
    CERT_REVOKED(23),
    PATH_LENGTH_EXCEEDED(25),
    INVALID_PURPOSE(26),
    CERT_REJECTED(28),
    UNHANDLED_CRITICAL_EXTENSION(34),
    PERMITTED_VIOLATION(47),
    INVALID_CA(79);

    private final int code;

    VerifyError(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
