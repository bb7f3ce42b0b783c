package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Compression.Zlib;
import org.jspecify.annotations.Nullable;

/** Mutable {@code tune.zlib.*} and {@code maxzlibmem} settings (manual 3.2). */
final class ZlibDraft {

    /** zlib itself raises 8 to this value. */
    private static final int MIN_WINDOW_BITS = 9;

    private int windowBits = Zlib.DEFAULT.windowBits();
    private int memoryLevel = Zlib.DEFAULT.memoryLevel();
    private long megabytes;

    static void register(Registry<GlobalDraft> registry) {
        registry.on(
                "tune.zlib.windowsize",
                (line, global) -> global.zlib.windowBits = line.integer("a number of bits", 8, 15));
        registry.on(
                "tune.zlib.memlevel",
                (line, global) -> global.zlib.memoryLevel = line.integer("a level", 1, 9));
        registry.on(
                "maxzlibmem",
                (line, global) ->
                        global.zlib.megabytes =
                                line.integer("a number of megabytes", 0, Integer.MAX_VALUE));
    }

    @Nullable Zlib build() {
        Zlib zlib = new Zlib(Math.max(MIN_WINDOW_BITS, windowBits), memoryLevel, megabytes << 20);
        return zlib.equals(Zlib.DEFAULT) ? null : zlib;
    }
}
