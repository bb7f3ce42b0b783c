package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.base.config.InvalidLineException;
import java.util.Arrays;
import java.util.List;

/**
 * Handlers for {@code compression}, {@code filter compression} and the compression limits (manual
 * 3.2, 4.2, 9.2).
 */
final class CompressionDirectives {

    private static final int BYTES_PER_KB = 1_024;
    private static final int MAX_LEVEL = 9;

    private CompressionDirectives() {}

    static void register(Registry<ProxyDraft> registry) {
        registry.on("compression algo", CompressionDirectives::algorithms);
        registry.on("compression type", CompressionDirectives::types);
        registry.on(
                "compression minsize-res",
                (line, proxy) -> draft(proxy).minBytes = line.size("a size", Integer.MAX_VALUE));
        registry.on("compression offload", CompressionDirectives::offload);
    }

    static void registerLimits(Registry<GlobalDraft> registry) {
        ZlibDraft.register(registry);
        registry.on(
                "maxcomprate",
                (line, global) ->
                        global.compressedBytesPerSecond =
                                (long) BYTES_PER_KB
                                        * line.integer(
                                                "a number of kilobytes", 0, Integer.MAX_VALUE));
        registry.on(
                "maxcompcpuusage",
                (line, global) ->
                        global.compressionCpuPercent = line.integer("a percentage", 0, 100));
        registry.on(
                "tune.comp.maxlevel",
                (line, global) -> global.compressionLevel = line.integer("a level", 0, MAX_LEVEL));
    }

    private static CompressionDraft draft(ProxyDraft proxy) {
        CompressionDraft present = proxy.http.compression;
        if (present == null) {
            present = new CompressionDraft();
            proxy.http.compression = present;
        }
        return present;
    }

    private static void algorithms(Line line, ProxyDraft proxy) throws InvalidLineException {
        List<String> known = Arrays.stream(Algorithm.values()).map(Algorithm::keyword).toList();
        CompressionDraft compression = draft(proxy);
        do {
            String name = line.oneOf("algorithm", known);
            compression.prefer(Algorithm.values()[known.indexOf(name)]);
        } while (line.hasNext());
    }

    private static void types(Line line, ProxyDraft proxy) throws InvalidLineException {
        CompressionDraft compression = draft(proxy);
        do {
            compression.include(line.text("a content type"));
        } while (line.hasNext());
    }

    private static void offload(Line line, ProxyDraft proxy) {
        line.ignoreRest();
        if (proxy.isDefaults()) {
            line.warning(
                    line.keyword(),
                    "'compression offload' has no effect in a 'defaults' section",
                    "write it into the frontend or backend");
            return;
        }
        draft(proxy).offload = true;
    }

    /** Handles {@code filter compression}. */
    static void filter(Line line, ProxyDraft proxy) throws InvalidLineException {
        CompressionDraft compression = draft(proxy);
        if (compression.isFilter) {
            throw line.error(line.last(), "a proxy has only one compression filter");
        }
        compression.isFilter = true;
    }
}
