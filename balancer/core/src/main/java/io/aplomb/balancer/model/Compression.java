package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a proxy compresses responses ({@code compression}, manual 4.2).
 *
 * @param algorithms those allowed, the preferred first; none when another proxy on the way names
 *     them
 * @param types how the Content-Type of what is compressed begins; none for every type
 * @param offload whether servers are kept from compressing themselves
 */
public record Compression(List<Algorithm> algorithms, List<String> types, boolean offload) {

    public Compression {
        algorithms = List.copyOf(algorithms);
        types = List.copyOf(types);
    }

    /** What a response may be made into. */
    public enum Algorithm {
        /** As it is, but in chunks: for trying out. */
        IDENTITY("identity", "identity"),
        /** RFC 1952. */
        GZIP("gzip", "gzip"),
        /** RFC 1950, which is what RFC 9110 calls deflate. */
        DEFLATE("deflate", "deflate"),
        /** RFC 1951 without a wrapping, which some browsers took for deflate. */
        RAW_DEFLATE("raw-deflate", "deflate");

        private final String keyword;
        private final String coding;

        Algorithm(String keyword, String coding) {
            this.keyword = keyword;
            this.coding = coding;
        }

        /** Its name in configurations and logs. */
        public String keyword() {
            return keyword;
        }

        /** Its name in Accept-Encoding and Content-Encoding. */
        public String coding() {
            return coding;
        }
    }

    /**
     * What compression may cost the process.
     *
     * @param inputBytesPerSecond {@code maxcomprate}, beyond which new responses pass as they are;
     *     0 for no limit
     * @param cpuPercent {@code maxcompcpuusage}: how busy an event loop may be to compress
     * @param level {@code tune.comp.maxlevel}: 0 for none to 9 for the smallest
     * @param zlib null where the configuration says nothing of it
     */
    public record Limits(long inputBytesPerSecond, int cpuPercent, int level, @Nullable Zlib zlib) {

        /** HAProxy 2.6's own defaults. */
        public static final Limits DEFAULT = new Limits(0, 100, 1, null);
    }

    /**
     * The memory of compressors.
     *
     * @param windowBits {@code tune.zlib.windowsize}
     * @param memoryLevel {@code tune.zlib.memlevel}
     * @param maxBytes {@code maxzlibmem}, for all of them; 0 for no limit
     */
    public record Zlib(int windowBits, int memoryLevel, long maxBytes) {

        public static final Zlib DEFAULT = new Zlib(15, 8, 0);

        private static final int STATE_BYTES = 6_144;

        /** Whether a compressor has another size than usual. */
        public boolean isTuned() {
            return windowBits != DEFAULT.windowBits || memoryLevel != DEFAULT.memoryLevel;
        }

        /** How many fit, by the formula in zlib's zconf.h; 0 for no limit. */
        public int maxCompressors() {
            long eachBytes = (4L << windowBits) + (512L << memoryLevel) + STATE_BYTES;
            return (int) Math.min(Integer.MAX_VALUE, maxBytes / eachBytes);
        }
    }
}
