package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.model.Compression;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.linux.ZlibStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.zip.Deflater;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compressor pool of one event loop, which also enforces the limits on compression. */
final class CompressorPool {

    private static final Logger LOG = LoggerFactory.getLogger(CompressorPool.class);

    /** Maximum number of idle compressors; each holds about 256 KiB. */
    private static final int MAX_IDLE = 16;

    /** Interval between CPU usage measurements. */
    private static final long MEASURE_NS = 500_000_000;

    private static final int ALL_PERCENT = 100;

    private final Loop loop;
    private final Deque<Deflater> idle = new ArrayDeque<>();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private long measuredAtNs;
    private long usedAtNs;
    private long busyPercent;
    private boolean warned;

    CompressorPool(Loop loop) {
        this.loop = loop;
        this.measuredAtNs = loop.nowNs();
        this.usedAtNs = threads.getCurrentThreadCpuTime();
    }

    /**
     * Returns whether the limits allow compressing another response, and if so counts it in {@link
     * RunningProxies#compressions}.
     */
    boolean admit(Compression.Limits limits, RunningProxies proxies) {
        return (limits.cpuPercent() >= ALL_PERCENT || busyPercent() <= limits.cpuPercent())
                && (proxies.compressedBytesPerSecond() == 0
                        || inputRate(proxies) <= proxies.compressedBytesPerSecond())
                && proxies.compressions().tryIncrement(zlib(limits).maxCompressors());
    }

    /** Returns the configured zlib settings, or the default sizes if libz is not installed. */
    private Compression.Zlib zlib(Compression.Limits limits) {
        Compression.Zlib defaults = Compression.Zlib.DEFAULT;
        Compression.Zlib wanted = Objects.requireNonNullElse(limits.zlib(), defaults);
        if (!wanted.isTuned() || ZlibStream.isAvailable()) {
            return wanted;
        }
        if (!warned) {
            warned = true;
            LOG.warn("tune.zlib.* has no effect: libz.so.1 is not installed");
        }
        return new Compression.Zlib(
                defaults.windowBits(), defaults.memoryLevel(), wanted.maxBytes());
    }

    private long inputRate(RunningProxies proxies) {
        long nowMs = loop.nowMs();
        long rate = 0;
        for (FrontendRuntime frontend : proxies.frontends()) {
            rate += frontend.compressorInRate(nowMs);
        }
        return rate;
    }

    /** Returns the loop's recent CPU usage in percent. */
    private long busyPercent() {
        long sinceNs = loop.nowNs() - measuredAtNs;
        if (sinceNs >= MEASURE_NS) {
            long usedNs = threads.getCurrentThreadCpuTime();
            busyPercent = ALL_PERCENT * (usedNs - usedAtNs) / sinceNs;
            usedAtNs = usedNs;
            measuredAtNs += sinceNs;
        }
        return busyPercent;
    }

    Compressor borrow(Compression.Limits limits) {
        Compression.Zlib zlib = zlib(limits);
        return zlib.isTuned()
                ? new Compressor.Tuned(
                        new ZlibStream(limits.level(), zlib.windowBits(), zlib.memoryLevel()))
                : new Compressor.Standard(deflater(limits.level()));
    }

    private Deflater deflater(int level) {
        Deflater found = idle.poll();
        if (found == null) {
            return new Deflater(level, true);
        }
        found.setLevel(level);
        return found;
    }

    /** Returns a compressor to the pool. None is kept idle if compression memory is limited. */
    void release(Compressor compressor, Compression.Limits limits) {
        switch (compressor) {
            case Compressor.Standard(Deflater deflater)
                    when idle.size() < MAX_IDLE && zlib(limits).maxBytes() == 0 -> {
                deflater.reset();
                idle.push(deflater);
            }
            case Compressor.Standard(Deflater deflater) -> deflater.end();
            case Compressor.Tuned(ZlibStream zlib) -> zlib.close();
        }
    }
}
