package io.aplomb.host.process;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Bounded buffer that keeps the first or the last bytes of a stream. Thread-safe. */
final class OutputBuffer {

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int limitBytes;
    private final boolean keepsLast;

    private OutputBuffer(int limitBytes, boolean keepsLast) {
        this.limitBytes = limitBytes;
        this.keepsLast = keepsLast;
    }

    static OutputBuffer first(int limitBytes) {
        return new OutputBuffer(limitBytes, false);
    }

    static OutputBuffer last(int limitBytes) {
        return new OutputBuffer(limitBytes, true);
    }

    synchronized void add(byte[] more) {
        kept.write(
                more, 0, keepsLast ? more.length : Math.min(more.length, limitBytes - kept.size()));
        if (kept.size() > 2L * limitBytes) {
            byte[] all = kept.toByteArray();
            kept.reset();
            kept.write(all, all.length - limitBytes, limitBytes);
        }
    }

    synchronized String text() {
        byte[] all = kept.toByteArray();
        int from = Math.max(0, all.length - limitBytes);
        return new String(all, from, all.length - from, StandardCharsets.UTF_8);
    }
}
