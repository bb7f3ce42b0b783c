package io.aplomb.balancer.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;

/** Checks whether a private key matches a certificate. */
final class KeyMatch {

    private KeyMatch() {}

    /**
     * Compares the RSA moduli, or for other key types verifies a test signature with the
     * certificate.
     */
    static boolean matches(PrivateKey key, X509Certificate certificate)
            throws GeneralSecurityException {
        if (key instanceof RSAKey privateKey
                && certificate.getPublicKey() instanceof RSAKey publicKey) {
            return privateKey.getModulus().equals(publicKey.getModulus());
        }
        String algorithm =
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> "EdDSA";
                };
        String publicAlgorithm = certificate.getPublicKey().getAlgorithm();
        if (!publicAlgorithm.equals(key.getAlgorithm())
                && !(algorithm.equals("EdDSA") && publicAlgorithm.startsWith("Ed"))) {
            return false;
        }
        byte[] testData = {1, 2, 3};
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(testData);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(testData);
        try {
            return signature.verify(signed);
        } catch (SignatureException otherKey) {
            return false;
        }
    }
}
