package io.aplomb.doctor.gather;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads files under /proc/sys. */
public final class KernelSetting {
    private static final int LONGEST_BYTES = 64 * 1024;

    private KernelSetting() {}

    /**
     * The value, its words with one blank between them.
     *
     * @throws IOException where this kernel has it not
     */
    public static String read(Path file) throws IOException {
        byte[] value = new byte[LONGEST_BYTES];
        try (InputStream in = new FileInputStream(file.toFile())) {
            // One read: the kernel answers a second one with the end, and Files.readString begins
            // with a single octet where a file has no size.
            int length = in.read(value);
            return new String(value, 0, Math.max(0, length), StandardCharsets.ISO_8859_1)
                    .strip()
                    .replaceAll("\\s+", " ");
        }
    }
}
