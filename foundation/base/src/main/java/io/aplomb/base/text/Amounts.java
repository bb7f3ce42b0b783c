package io.aplomb.base.text;

import java.util.Locale;

/** The texts for amounts of data, and for the progress of a copy. Thread-safe. */
public final class Amounts {
    /**
     * Before this share or this amount is done, the delay at the start distorts the average rate.
     */
    private static final double ESTIMATE_SHARE = 0.05;

    private static final int ESTIMATE_BYTES = 1 << 30;

    private Amounts() {}

    /** Returns a size in MiB or GiB. */
    public static String size(long bytes) {
        double mib = bytes / (double) (1 << 20);
        return mib < 1024
                ? String.format(Locale.ROOT, "%.1f MiB", mib)
                : String.format(Locale.ROOT, "%.1f GiB", mib / 1024);
    }

    /**
     * Returns the amount that is done, the total, the average rate, and the time left at that rate.
     *
     * @param totalBytes an estimate, or 0; if the copy has reached it, the text has no total and no
     *     time
     */
    public static String progress(long doneBytes, long totalBytes, long elapsedMs) {
        double bytesPerSecond = doneBytes * 1e3 / Math.max(1, elapsedMs);
        String total = doneBytes < totalBytes ? " of " + size(totalBytes) : "";
        String amount =
                "%s%s at %s/s".formatted(size(doneBytes), total, size((long) bytesPerSecond));
        if (total.isEmpty() || doneBytes < Math.min(ESTIMATE_SHARE * totalBytes, ESTIMATE_BYTES)) {
            return amount;
        }
        long leftSeconds = (long) Math.ceil((totalBytes - doneBytes) / bytesPerSecond);
        return "%s, about %s left".formatted(amount, time(leftSeconds));
    }

    /** Returns a duration in seconds, in minutes, or in hours and minutes. */
    public static String time(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = Math.ceilDiv(seconds, 60);
        return minutes < 120
                ? minutes + " min"
                : "%d h %d min".formatted(minutes / 60, minutes % 60);
    }
}
