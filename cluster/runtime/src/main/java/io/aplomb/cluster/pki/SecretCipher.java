package io.aplomb.cluster.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * Encrypts the cluster's secrets with AES-256-GCM, under a key that is derived from the CA's
 * private key with HKDF (RFC 5869). Every member has that key outside the replicated store, and a
 * rotation replaces it. The secret's name is authenticated too. Immutable.
 *
 * <p>A ciphertext is the CA's id, the nonce and the encrypted value, separated by colons.
 */
public final class SecretCipher {
    private static final byte[] PURPOSE = "aplomb secrets 1".getBytes(UTF_8);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The first one encrypts. */
    private final List<ClusterAuthority> authorities;

    private SecretCipher(List<ClusterAuthority> authorities) {
        this.authorities = authorities;
    }

    /**
     * Loads the keys from a state directory.
     *
     * @throws IOException if it has no CA key
     */
    public static SecretCipher load(Path state) throws IOException {
        return new SecretCipher(new AuthorityRotation(state).all());
    }

    /** Encrypts the value of the named secret. */
    public String encrypt(String name, String value) {
        ClusterAuthority authority = authorities.getFirst();
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] sealed =
                    cipher(Cipher.ENCRYPT_MODE, authority, nonce, name)
                            .doFinal(value.getBytes(UTF_8));
            Base64.Encoder base64 = Base64.getEncoder();
            return String.join(
                    ":",
                    authority.id(),
                    base64.encodeToString(nonce),
                    base64.encodeToString(sealed));
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support AES-GCM", absent);
        }
    }

    /** Returns whether a ciphertext uses the key that {@link #encrypt} uses. */
    public boolean isCurrent(String ciphertext) {
        return ciphertext.startsWith(authorities.getFirst().id() + ':');
    }

    /**
     * Decrypts the value of the named secret.
     *
     * @throws IOException if this machine does not have its key, or it was altered
     */
    public String decrypt(String name, String ciphertext) throws IOException {
        String[] parts = ciphertext.split(":", -1);
        String failure = "secret '%s' cannot be decrypted; set it again".formatted(name);
        ClusterAuthority authority =
                authorities.stream()
                        .filter(each -> parts.length == 3 && each.id().equals(parts[0]))
                        .findFirst()
                        .orElseThrow(() -> new IOException(failure));
        try {
            Base64.Decoder base64 = Base64.getDecoder();
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, authority, base64.decode(parts[1]), name);
            return new String(cipher.doFinal(base64.decode(parts[2])), UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException altered) {
            throw new IOException(failure, altered);
        }
    }

    private static Cipher cipher(int mode, ClusterAuthority authority, byte[] nonce, String name)
            throws GeneralSecurityException {
        // The number is used, because one key has several valid encodings.
        byte[] material = ((ECPrivateKey) authority.key()).getS().toByteArray();
        SecretKey key =
                KDF.getInstance("HKDF-SHA256")
                        .deriveKey(
                                "AES",
                                HKDFParameterSpec.ofExtract()
                                        .addIKM(material)
                                        .thenExpand(PURPOSE, KEY_BYTES));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(name.getBytes(UTF_8));
        return cipher;
    }
}
