package io.aplomb.balancer.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;

/** Checks whether a private key matches a certificate. */
final class KeyFit {

    private KeyFit() {}

    /** Compares the RSA moduli, or for other key types verifies a test signature with the certificate. */
    static boolean fits(PrivateKey key, X509Certificate certificate)
            throws GeneralSecurityException {
        if (key instanceof RSAKey own && certificate.getPublicKey() instanceof RSAKey shown) {
            return own.getModulus().equals(shown.getModulus());
        }
        String algorithm =
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> "EdDSA";
                };
        String confirmed = certificate.getPublicKey().getAlgorithm();
        if (!confirmed.equals(key.getAlgorithm())
                && !(algorithm.equals("EdDSA") && confirmed.startsWith("Ed"))) {
            return false;
        }
        byte[] words = {1, 2, 3};
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(words);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(words);
        try {
            return signature.verify(signed);
        } catch (SignatureException otherKey) {
            return false;
        }
    }
}
