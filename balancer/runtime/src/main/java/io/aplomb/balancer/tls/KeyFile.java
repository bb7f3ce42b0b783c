package io.aplomb.balancer.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;

/** Reader for private key files without a certificate. */
public final class KeyFile {

    private KeyFile() {}

    /**
     * Reads a private key in any supported format and derives its public key.
     *
     * @throws GeneralSecurityException if the file holds no RSA or EC key
     */
    public static KeyPair read(Path file) throws IOException, GeneralSecurityException {
        PrivateKey key = CertificateFiles.read(file).key();
        if (key == null) {
            throw new GeneralSecurityException("no private key in " + file);
        }
        return new KeyPair(publicKey(key), key);
    }

    private static PublicKey publicKey(PrivateKey key) throws GeneralSecurityException {
        return switch (key) {
            case RSAPrivateCrtKey rsa ->
                    KeyFactory.getInstance("RSA")
                            .generatePublic(
                                    new RSAPublicKeySpec(
                                            rsa.getModulus(), rsa.getPublicExponent()));
            case ECPrivateKey curve ->
                    KeyFactory.getInstance("EC")
                            .generatePublic(
                                    new ECPublicKeySpec(
                                            EC5Util.convertPoint(
                                                    EC5Util.convertSpec(curve.getParams())
                                                            .getG()
                                                            .multiply(curve.getS())),
                                            curve.getParams()));
            default -> throw new GeneralSecurityException("not an RSA or EC key");
        };
    }
}
