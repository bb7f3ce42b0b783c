package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Response compression settings of a proxy ({@code compression}, manual 4.2).
 *
 * @param algorithms the allowed algorithms in order of preference; empty if the stream's other
 *     proxy specifies them
 * @param types the Content-Type prefixes to compress; empty for all types
 * @param offload whether servers are prevented from compressing
 * @param minBytes {@code minsize-res}: a response with a smaller Content-Length is not compressed
 */
public record Compression(
        List<Algorithm> algorithms, List<String> types, boolean offload, int minBytes) {

    public Compression {
        algorithms = List.copyOf(algorithms);
        types = List.copyOf(types);
    }

    /** Content coding applied to a response. */
    public enum Algorithm {
        /** No compression, but chunked. For testing. */
        IDENTITY("identity", "identity"),
        /** RFC 1952. */
        GZIP("gzip", "gzip"),
        /** RFC 1950, which is what RFC 9110 calls deflate. */
        DEFLATE("deflate", "deflate"),
        /** RFC 1951 without the zlib wrapper, which some browsers expect as deflate. */
        RAW_DEFLATE("raw-deflate", "deflate");

        private final String keyword;
        private final String coding;

        Algorithm(String keyword, String coding) {
            this.keyword = keyword;
            this.coding = coding;
        }

        /** Returns the name used in configurations and logs. */
        public String keyword() {
            return keyword;
        }

        /** Returns the name used in Accept-Encoding and Content-Encoding. */
        public String coding() {
            return coding;
        }
    }

    /**
     * Process-wide limits on compression.
     *
     * @param inputBytesPerSecond {@code maxcomprate}, above which new responses are not compressed;
     *     0 for no limit
     * @param cpuPercent {@code maxcompcpuusage}: the highest event loop load at which to compress
     * @param level {@code tune.comp.maxlevel}: from 0 (none) to 9 (smallest output)
     * @param zlib null if not configured
     */
    public record Limits(long inputBytesPerSecond, int cpuPercent, int level, @Nullable Zlib zlib) {

        /** The defaults of HAProxy 2.6. */
        public static final Limits DEFAULT = new Limits(0, 100, 1, null);
    }

    /**
     * Memory settings of zlib compressors.
     *
     * @param windowBits {@code tune.zlib.windowsize}
     * @param memoryLevel {@code tune.zlib.memlevel}
     * @param maxBytes {@code maxzlibmem}, the total for all compressors; 0 for no limit
     */
    public record Zlib(int windowBits, int memoryLevel, long maxBytes) {

        public static final Zlib DEFAULT = new Zlib(15, 8, 0);

        private static final int STATE_BYTES = 6_144;

        /** Returns whether the window size or memory level differs from the default. */
        public boolean isTuned() {
            return windowBits != DEFAULT.windowBits || memoryLevel != DEFAULT.memoryLevel;
        }

        /**
         * Returns how many compressors fit in the limit, by the formula in zlib's zconf.h, or 0 for
         * no limit.
         */
        public int maxCompressors() {
            long eachBytes = (4L << windowBits) + (512L << memoryLevel) + STATE_BYTES;
            return (int) Math.min(Integer.MAX_VALUE, maxBytes / eachBytes);
        }
    }
}
