package io.aplomb.balancer.expr.fetch;

import java.security.cert.X509Certificate;

/** OpenSSL's names for certificate signature algorithms. */
public final class SignatureNames {

    private static final String WITH = "with";

    private SignatureNames() {}

    /**
     * Returns OpenSSL's name for the signature algorithm, such as RSA-SHA256 for SHA256withRSA or
     * ecdsa-with-SHA256 for SHA256withECDSA.
     */
    public static String openSsl(X509Certificate certificate) {
        String name = certificate.getSigAlgName();
        int with = name.indexOf(WITH);
        if (with < 0) {
            return name.equals("Ed25519") ? "ED25519" : name;
        }
        String digest = name.substring(0, with);
        return switch (name.substring(with + WITH.length())) {
            case "RSA" -> "RSA-" + digest;
            case "ECDSA" -> "ecdsa-with-" + digest;
            default -> name;
        };
    }
}
