package io.aplomb.balancer.expr.convert;

import java.util.List;

/**
 * OpenSSL's names for the results of verifying a certificate (X509_verify_cert_error_string(3)).
 */
final class VerifyErrorNames {

    private static final List<String> BY_NUMBER =
            List.of(
                    "X509_V_OK",
                    "X509_V_ERR_UNSPECIFIED",
                    "X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT",
                    "X509_V_ERR_UNABLE_TO_GET_CRL",
                    "X509_V_ERR_UNABLE_TO_DECRYPT_CERT_SIGNATURE",
                    "X509_V_ERR_UNABLE_TO_DECRYPT_CRL_SIGNATURE",
                    "X509_V_ERR_UNABLE_TO_DECODE_ISSUER_PUBLIC_KEY",
                    "X509_V_ERR_CERT_SIGNATURE_FAILURE",
                    "X509_V_ERR_CRL_SIGNATURE_FAILURE",
                    "X509_V_ERR_CERT_NOT_YET_VALID",
                    "X509_V_ERR_CERT_HAS_EXPIRED",
                    "X509_V_ERR_CRL_NOT_YET_VALID",
                    "X509_V_ERR_CRL_HAS_EXPIRED",
                    "X509_V_ERR_ERROR_IN_CERT_NOT_BEFORE_FIELD",
                    "X509_V_ERR_ERROR_IN_CERT_NOT_AFTER_FIELD",
                    "X509_V_ERR_ERROR_IN_CRL_LAST_UPDATE_FIELD",
                    "X509_V_ERR_ERROR_IN_CRL_NEXT_UPDATE_FIELD",
                    "X509_V_ERR_OUT_OF_MEM",
                    "X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT",
                    "X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN",
                    "X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
                    "X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE",
                    "X509_V_ERR_CERT_CHAIN_TOO_LONG",
                    "X509_V_ERR_CERT_REVOKED");

    private VerifyErrorNames() {}

    /** Returns the name, or the number as text if the name is unknown. */
    static String of(long number) {
        return number >= 0 && number < BY_NUMBER.size()
                ? BY_NUMBER.get((int) number)
                : Long.toString(number);
    }
}
