package io.aplomb.platform.plan;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.Deflater;

/** The room that texts take in the cluster's store, which compresses each value. */
public final class StoredSize {
    /** The store's limit of 1 MiB for a value, less a quarter for the value's other fields. */
    public static final int MAX_BYTES = 768 << 10;

    private StoredSize() {}

    /** Returns the bytes of some texts that are compressed together. */
    public static long of(List<String> texts) {
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
            byte[] discarded = new byte[8192];
            for (String text : texts) {
                deflater.setInput(text.getBytes(StandardCharsets.UTF_8));
                while (!deflater.needsInput()) {
                    int _ = deflater.deflate(discarded);
                }
            }
            deflater.finish();
            while (!deflater.finished()) {
                int _ = deflater.deflate(discarded);
            }
            return deflater.getBytesWritten();
        }
    }
}
