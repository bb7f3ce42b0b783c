package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsServer;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;

/** Reader for {@code ca-sign-file}, the only file whose key may be protected by a passphrase. */
final class SignerFile {

    private static final Pattern ENCRYPTED =
            Pattern.compile(
                    "(?s)-----BEGIN (?:ENCRYPTED PRIVATE KEY-----|\\w+ PRIVATE KEY-----\\s+Proc-Type).*?KEY-----");

    private SignerFile() {}

    static PemBundle read(TlsServer.Signer signer) throws IOException, GeneralSecurityException {
        Matcher encrypted =
                ENCRYPTED.matcher(
                        StartupFiles.text(Path.of(signer.file()), StandardCharsets.ISO_8859_1));
        String key =
                encrypted.find()
                        ? Pem.block("PRIVATE KEY", decrypt(encrypted.group(), signer).getEncoded())
                        : "";
        PemBundle bundle = PemBundle.parse(encrypted.replaceFirst(key));
        if (bundle.certificates().isEmpty() || bundle.key() == null) {
            throw new GeneralSecurityException(
                    signer.file() + " must hold a certificate and its key");
        }
        return bundle.checked(signer.file());
    }

    private static PrivateKeyInfo decrypt(String block, TlsServer.Signer signer)
            throws GeneralSecurityException {
        char[] passphrase = Objects.requireNonNullElse(signer.passphrase(), "").toCharArray();
        BouncyCastleProvider provider = new BouncyCastleProvider();
        try (PEMParser parser = new PEMParser(new StringReader(block))) {
            return switch (parser.readObject()) {
                case PKCS8EncryptedPrivateKeyInfo key ->
                        key.decryptPrivateKeyInfo(
                                new JceOpenSSLPKCS8DecryptorProviderBuilder()
                                        .setProvider(provider)
                                        .build(passphrase));
                case PEMEncryptedKeyPair pair ->
                        pair.decryptKeyPair(
                                        new JcePEMDecryptorProviderBuilder()
                                                .setProvider(provider)
                                                .build(passphrase))
                                .getPrivateKeyInfo();
                case null, default -> throw new IOException("no encrypted key");
            };
        } catch (IOException | PKCSException | OperatorCreationException failure) {
            throw new GeneralSecurityException(
                    "'ca-sign-pass' does not open the key in " + signer.file(), failure);
        }
    }
}
