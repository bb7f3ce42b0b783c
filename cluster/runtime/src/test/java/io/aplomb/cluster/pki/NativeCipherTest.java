package io.aplomb.cluster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.linux.AesGcm;
import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the cipher with the JDK's. */
class NativeCipherTest {
    private static final String NAME = "AES/GCM/NoPadding";
    private static final int MARGIN = 40;

    private final Random random = new Random(91);
    private Provider provider;

    @BeforeEach
    void loadLibrary() {
        provider = NativeCipher.provider(AesGcm.load().orElseThrow());
    }

    @Test
    void provider_behindAnother_countsAsInstalled() {
        Security.addProvider(provider);
        try {
            assertThat(NativeCipher.isInstalled()).isTrue();
        } finally {
            Security.removeProvider(provider.getName());
        }
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private AesGcm.Keying keying() {
        return new AesGcm.Keying(
                bytes(random.nextBoolean() ? 16 : 32), bytes(12), bytes(random.nextInt(3) * 5));
    }

    private static Cipher cipher(Provider from, int mode, AesGcm.Keying keying) throws Exception {
        Cipher cipher = Cipher.getInstance(NAME, from);
        cipher.init(
                mode,
                new SecretKeySpec(keying.key(), "AES"),
                new GCMParameterSpec(128, keying.nonce()));
        cipher.updateAAD(keying.associated());
        return cipher;
    }

    /** Applies a cipher in one of the ways in which its input and its output can be given. */
    private byte[] apply(Cipher cipher, byte[] in) throws Exception {
        int way = random.nextInt(4);
        if (way == 0) {
            return cipher.doFinal(in);
        } else if (way == 1) {
            int first = random.nextInt(in.length + 1);
            cipher.update(in, 0, first);
            return cipher.doFinal(in, first, in.length - first);
        }
        int size = in.length + 2 * MARGIN;
        ByteBuffer buffer = way == 2 ? ByteBuffer.allocate(size) : ByteBuffer.allocateDirect(size);
        int from = random.nextInt(3) * 8;
        int to = random.nextInt(3) * 8;
        buffer.put(from, in);
        byte[] out =
                new byte
                        [cipher.doFinal(
                                buffer.slice(from, in.length), buffer.slice(to, size - to))];
        buffer.get(to, out);
        return out;
    }

    @Test
    void givesTheBytesOfTheJdk_inBothDirections() throws Exception {
        for (int i = 0; i < 400; i++) {
            AesGcm.Keying keying = keying();
            byte[] plain = bytes(i < 40 ? i : random.nextInt(20_000));
            byte[] sealed =
                    cipher(Security.getProvider("SunJCE"), Cipher.ENCRYPT_MODE, keying)
                            .doFinal(plain);

            assertThat(apply(cipher(provider, Cipher.ENCRYPT_MODE, keying), plain))
                    .isEqualTo(sealed);
            assertThat(apply(cipher(provider, Cipher.DECRYPT_MODE, keying), sealed))
                    .isEqualTo(plain);
        }
    }

    @Test
    void anyChangedBit_isRefused_andLeavesNoText() throws Exception {
        for (int i = 0; i < 200; i++) {
            AesGcm.Keying keying = new AesGcm.Keying(bytes(32), bytes(12), bytes(5));
            byte[] sealed = cipher(provider, Cipher.ENCRYPT_MODE, keying).doFinal(bytes(i % 20));
            byte[] changed =
                    List.of(sealed, keying.key(), keying.nonce(), keying.associated())
                            .get(random.nextInt(4));
            changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
            Cipher cipher = cipher(provider, Cipher.DECRYPT_MODE, keying);
            byte[] out = new byte[sealed.length];

            assertThatThrownBy(() -> cipher.doFinal(sealed, 0, sealed.length, out))
                    .isInstanceOf(AEADBadTagException.class);
            assertThat(out).containsOnly(0);
        }
    }

    @Test
    void messageWithoutAWholeTag_isRefused() throws Exception {
        Cipher cipher = cipher(provider, Cipher.DECRYPT_MODE, keying());

        assertThatThrownBy(() -> cipher.doFinal(new byte[15]))
                .isInstanceOf(AEADBadTagException.class);
    }

    @Test
    void secondMessage_needsAnotherNonce() throws Exception {
        Cipher cipher = cipher(provider, Cipher.ENCRYPT_MODE, keying());
        cipher.doFinal(new byte[1]);

        assertThatThrownBy(() -> cipher.doFinal(new byte[1]))
                .isInstanceOf(IllegalStateException.class);
    }
}
