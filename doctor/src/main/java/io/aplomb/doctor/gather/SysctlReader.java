package io.aplomb.doctor.gather;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads files under /proc/sys. */
public final class SysctlReader {
    private static final int LONGEST_BYTES = 64 * 1024;

    private SysctlReader() {}

    /**
     * Returns the value with its whitespace normalized to single spaces.
     *
     * @throws IOException if the kernel lacks the setting
     */
    public static String read(Path file) throws IOException {
        byte[] value = new byte[LONGEST_BYTES];
        try (InputStream in = new FileInputStream(file.toFile())) {
            // Read exactly once: the kernel returns end of file for a second read, and
            // Files.readString starts with a single byte if a file reports no size.
            int length = in.read(value);
            return new String(value, 0, Math.max(0, length), StandardCharsets.ISO_8859_1)
                    .strip()
                    .replaceAll("\\s+", " ");
        }
    }
}
