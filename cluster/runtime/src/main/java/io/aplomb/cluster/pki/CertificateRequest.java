package io.aplomb.cluster.pki;

import io.aplomb.base.Check;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * Certificate signing requests (PKCS #10, RFC 2986). A request proves possession of the private
 * key, so a node's private key never leaves its machine.
 */
public final class CertificateRequest {

    private CertificateRequest() {}

    /** Returns a DER-encoded request for the named node. */
    public static byte[] of(KeyPair pair, String node) throws GeneralSecurityException {
        Check.argument(NodeSubject.isName(node), "invalid node name: " + node);
        try {
            return new JcaPKCS10CertificationRequestBuilder(
                            new X500NameBuilder().addRDN(BCStyle.CN, node).build(),
                            pair.getPublic())
                    .build(new JcaContentSignerBuilder(Keys.SIGNATURE).build(pair.getPrivate()))
                    .getEncoded();
        } catch (OperatorCreationException | IOException refused) {
            throw new GeneralSecurityException("cannot sign a request", refused);
        }
    }

    /**
     * Verifies a request and returns its public key.
     *
     * @throws GeneralSecurityException if the request is malformed, uses an unsupported algorithm
     *     or is not signed by that key
     */
    public static PublicKey verified(byte[] request) throws GeneralSecurityException {
        try {
            JcaPKCS10CertificationRequest read = new JcaPKCS10CertificationRequest(request);
            PublicKey key = read.getPublicKey();
            if (!Keys.ALGORITHM.equals(key.getAlgorithm())
                    || !read.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new GeneralSecurityException("the request is not signed by its own key");
            }
            return key;
        } catch (IOException | PKCSException | OperatorCreationException malformed) {
            throw new GeneralSecurityException("malformed certificate request", malformed);
        }
    }
}
