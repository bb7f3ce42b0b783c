package io.aplomb.cluster.pki;

import io.aplomb.linux.AesGcm;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The cipher of the daemon's TLS records. The JDK's own is fast only with the optimizing compiler,
 * which the daemon does without. It refuses other parameters than those of TLS, and the JDK then
 * takes its own. Not thread-safe.
 */
public final class NativeCipher extends CipherSpi {
    private static final String TRANSFORMATION = "AES/GCM/NoPadding";
    private static final int BLOCK_BYTES = 16;

    private final AesGcm library;
    private final ByteArrayOutputStream associated = new ByteArrayOutputStream();
    private final ByteArrayOutputStream earlierInput = new ByteArrayOutputStream(0);
    private boolean encrypts;
    private byte[] nonce = {};

    /** Null once a message has been encrypted, because its nonce must not be used again. */
    private byte @Nullable [] key;

    private NativeCipher(AesGcm library) {
        this.library = library;
    }

    /** Makes it the first choice of this process, if the system has OpenSSL 3. */
    public static void install() {
        AesGcm.load().ifPresent(library -> Security.insertProviderAt(provider(library), 1));
    }

    static boolean isInstalled() {
        return Arrays.stream(Security.getProviders()).anyMatch(OpenSsl.class::isInstance);
    }

    static Provider provider(AesGcm library) {
        return new OpenSsl(library);
    }

    private static final class OpenSsl extends Provider {
        private static final long serialVersionUID = 1;

        OpenSsl(AesGcm library) {
            super("Aplomb", "1", "AES-GCM from OpenSSL");
            putService(
                    new Service(
                            this,
                            "Cipher",
                            TRANSFORMATION,
                            NativeCipher.class.getName(),
                            null,
                            null) {
                        @Override
                        public Object newInstance(@Nullable Object unused) {
                            return new NativeCipher(library);
                        }
                    });
        }
    }

    @Override
    protected void engineInit(
            int mode, Key secret, AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        key = null;
        byte[] bytes = secret.getEncoded();
        if (!secret.getAlgorithm().equals("AES")
                || bytes == null
                || !library.accepts(bytes.length)) {
            throw new InvalidKeyException("not a key of AES-128 or AES-256");
        }
        if (!(parameters instanceof GCMParameterSpec gcm)
                || gcm.getTLen() != AesGcm.TAG_BYTES * Byte.SIZE
                || gcm.getIV().length != AesGcm.NONCE_BYTES
                || (mode != Cipher.ENCRYPT_MODE && mode != Cipher.DECRYPT_MODE)) {
            throw new InvalidAlgorithmParameterException("not the parameters of TLS");
        }
        key = bytes;
        nonce = gcm.getIV();
        encrypts = mode == Cipher.ENCRYPT_MODE;
        associated.reset();
        earlierInput.reset();
    }

    @Override
    protected void engineInit(int mode, Key secret, SecureRandom random)
            throws InvalidKeyException {
        throw new InvalidKeyException("a nonce is required");
    }

    @Override
    protected void engineInit(
            int mode, Key secret, AlgorithmParameters parameters, SecureRandom random)
            throws InvalidAlgorithmParameterException {
        throw new InvalidAlgorithmParameterException("not the parameters of TLS");
    }

    @Override
    protected void engineUpdateAAD(byte[] bytes, int from, int length) {
        associated.write(bytes, from, length);
    }

    @Override
    protected byte[] engineUpdate(byte[] in, int from, int length) {
        earlierInput.write(in, from, length);
        return new byte[0];
    }

    @Override
    protected int engineUpdate(byte[] in, int from, int length, byte[] out, int to) {
        return engineUpdate(in, from, length).length;
    }

    @Override
    protected byte[] engineDoFinal(byte @Nullable [] in, int from, int length)
            throws AEADBadTagException {
        byte[] out = new byte[engineGetOutputSize(length)];
        finish(in, from, length, out, 0);
        return out;
    }

    @Override
    protected int engineDoFinal(byte @Nullable [] in, int from, int length, byte[] out, int to)
            throws ShortBufferException, AEADBadTagException {
        int size = engineGetOutputSize(length);
        if (out.length - to < size) {
            throw new ShortBufferException("the output needs %d bytes".formatted(size));
        }
        finish(in, from, length, out, to);
        return size;
    }

    private void finish(byte @Nullable [] in, int from, int length, byte[] out, int to)
            throws AEADBadTagException {
        if (key == null) {
            throw new IllegalStateException("the cipher needs another nonce");
        }
        MemorySegment input;
        if (in != null && earlierInput.size() == 0 && (in != out || from == to)) {
            input = MemorySegment.ofArray(in).asSlice(from, length);
        } else {
            if (in != null) {
                earlierInput.write(in, from, length);
            }
            input = MemorySegment.ofArray(earlierInput.toByteArray());
        }
        AesGcm.Keying keying = new AesGcm.Keying(key, nonce, associated.toByteArray());
        MemorySegment output = MemorySegment.ofArray(out).asSlice(to);
        associated.reset();
        earlierInput.reset();
        if (encrypts) {
            key = null;
            library.seal(keying, input, output);
        } else if (input.byteSize() < AesGcm.TAG_BYTES || !library.open(keying, input, output)) {
            throw new AEADBadTagException("Tag mismatch");
        }
    }

    @Override
    protected int engineGetOutputSize(int length) {
        return Math.max(
                0,
                earlierInput.size() + length + (encrypts ? AesGcm.TAG_BYTES : -AesGcm.TAG_BYTES));
    }

    @Override
    protected int engineGetBlockSize() {
        return BLOCK_BYTES;
    }

    @Override
    protected int engineGetKeySize(Key secret) {
        return secret.getEncoded().length * Byte.SIZE;
    }

    @Override
    protected byte[] engineGetIV() {
        return Arrays.copyOf(nonce, nonce.length);
    }

    @Override
    protected @Nullable AlgorithmParameters engineGetParameters() {
        return null;
    }

    @Override
    protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
        throw new NoSuchAlgorithmException("it is only " + TRANSFORMATION);
    }

    @Override
    protected void engineSetPadding(String padding) throws NoSuchPaddingException {
        throw new NoSuchPaddingException("it is only " + TRANSFORMATION);
    }
}
