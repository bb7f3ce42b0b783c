package io.aplomb.balancer.expr.fetch;

import java.security.cert.X509Certificate;

/** How OpenSSL calls the algorithm a certificate is signed with. */
public final class SignatureNames {

    private static final String WITH = "with";

    private SignatureNames() {}

    /** SHA256withRSA is RSA-SHA256 in OpenSSL, SHA256withECDSA is ecdsa-with-SHA256. */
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
