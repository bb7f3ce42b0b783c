package io.aplomb.storage.drbd;

/** Measures the rate of a resynchronization, and detects that it stands still. Not thread-safe. */
public final class ResyncWatch {
    static final long STALL_MS = 60_000;
    private static final long RATE_INTERVAL_MS = 4_000;

    private boolean running;
    private long lastBytes;
    private long progressedMs;
    private long sampleBytes;
    private long sampleMs;
    private long bytesPerSecond;

    /** Takes an observation, with the time of a monotonic clock. */
    public CopyReport.Progress observe(DeviceState device, long nowMs) {
        long bytes = device.outOfSyncBytes();
        if (!device.isSyncing()) {
            running = false;
            return CopyReport.Progress.NONE;
        }
        if (!running) {
            running = true;
            bytesPerSecond = 0;
            progressedMs = nowMs;
            sampleMs = nowMs;
            sampleBytes = bytes;
        } else if (bytes < lastBytes) {
            progressedMs = nowMs;
        }
        lastBytes = bytes;
        if (nowMs - sampleMs >= RATE_INTERVAL_MS) {
            bytesPerSecond = Math.max(0, sampleBytes - bytes) * 1000 / (nowMs - sampleMs);
            sampleMs = nowMs;
            sampleBytes = bytes;
        }
        return new CopyReport.Progress(bytesPerSecond, nowMs - progressedMs >= STALL_MS);
    }
}
