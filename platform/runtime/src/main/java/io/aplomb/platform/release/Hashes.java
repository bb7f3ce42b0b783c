package io.aplomb.platform.release;

import io.aplomb.base.hash.Digest;
import io.aplomb.host.process.ThisComputer;
import io.aplomb.linux.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The SHA-256 hashes of a series of files. Not thread-safe. */
public final class Hashes {
    /** The JDK hashes this much in the time that it takes to load OpenSSL. */
    private static final long NATIVE_BYTES = 2 << 20;

    private final byte[] buffer = new byte[Archive.BUFFER_BYTES];
    private MessageDigest hash = Digest.SHA_256.create();
    private long totalBytes;

    /** Returns the hash of the next bytes of a stream, in hexadecimal. */
    public String read(InputStream in, long sizeBytes) throws IOException {
        return copy(in, OutputStream.nullOutputStream(), sizeBytes);
    }

    /** Like {@link #read}, and writes the bytes to another stream. */
    public String copy(InputStream in, OutputStream out, long sizeBytes) throws IOException {
        Archive.copy(in, new DigestOutputStream(out, next(sizeBytes)), sizeBytes, buffer);
        return HexFormat.of().formatHex(hash.digest());
    }

    /** Returns the hash of the first bytes of an array. */
    byte[] of(byte[] bytes, int length) {
        next(length).update(bytes, 0, length);
        return hash.digest();
    }

    private MessageDigest next(long sizeBytes) {
        if (totalBytes < NATIVE_BYTES && sizeBytes >= NATIVE_BYTES - totalBytes) {
            hash = create(NATIVE_BYTES);
        }
        totalBytes += sizeBytes;
        return hash;
    }

    /** Returns the implementation that is fastest for about so many bytes. */
    public static MessageDigest create(long sizeBytes) {
        return sizeBytes >= NATIVE_BYTES && ThisComputer.isLinux()
                ? Sha256.create().orElseGet(Digest.SHA_256::create)
                : Digest.SHA_256.create();
    }
}
