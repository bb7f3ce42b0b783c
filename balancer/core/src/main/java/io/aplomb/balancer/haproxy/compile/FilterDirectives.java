package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.TraceFilter;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Handlers for {@code filter} and its shorthand {@code use-fcgi-app} (manual 9, 10.1.2). */
final class FilterDirectives {

    private static final String CACHE = "cache";
    private static final String COMPRESSION = "compression";
    private static final String FAST_CGI = "fcgi-app";
    private static final String TRACE = "trace";

    private FilterDirectives() {}

    static void register(Registry<ProxyDraft> registry, LoadContext load) {
        registry.on("filter", (line, proxy) -> filter(line, proxy, load));
        registry.on("use-fcgi-app", FilterDirectives::application);
    }

    /** Returns the names of the supported filters. */
    static Set<String> filters() {
        return new TreeSet<>(Set.of(CACHE, COMPRESSION, FAST_CGI, TRACE));
    }

    private static void filter(Line line, ProxyDraft proxy, LoadContext load)
            throws InvalidLineException {
        switch (line.oneOf("filter", filters())) {
            case CACHE -> cache(line, proxy, load);
            case COMPRESSION -> CompressionDirectives.filter(line, proxy);
            case TRACE -> trace(line, proxy);
            default -> application(line, proxy);
        }
    }

    private static void trace(Line line, ProxyDraft proxy) throws InvalidLineException {
        String name = "TRACE";
        Set<String> options = new HashSet<>();
        while (line.hasNext()) {
            String token =
                    line.oneOf(
                            "parameter",
                            List.of(
                                    "name",
                                    "quiet",
                                    "hexdump",
                                    "random-forwarding",
                                    "random-parsing"));
            name = token.equals("name") ? line.text("a name") : name;
            options.add(token);
        }
        proxy.rules.traces.add(
                new TraceFilter(
                        name + "/" + proxy.name(),
                        options.contains("quiet"),
                        options.contains("hexdump"),
                        options.contains("random-forwarding")
                                || options.contains("random-parsing")));
    }

    /**
     * Handles {@code filter cache} (manual 9.4). The line declares the filter order, of which only
     * one is supported.
     */
    private static void cache(Line line, ProxyDraft proxy, LoadContext load)
            throws InvalidLineException {
        String name = CacheReader.name(line, load);
        if (!proxy.http.cacheFilters.add(name)) {
            throw line.error(line.last(), "duplicate filter for cache '%s'".formatted(name));
        }
        if (proxy.http.compression != null && proxy.http.compression.isFilter) {
            throw line.error(
                    line.keyword(),
                    "responses are stored before they are compressed",
                    "move this line above 'filter compression'");
        }
    }

    private static void application(Line line, ProxyDraft proxy) throws InvalidLineException {
        ConfigToken name = line.take("the name of an fcgi-app section");
        ConfigToken other = proxy.backend.fastCgiApp;
        if (other != null && !other.is(name.text())) {
            throw line.error(
                    name,
                    "a backend can have only one application, and it already uses '%s'"
                            .formatted(other.text()));
        }
        proxy.backend.fastCgiApp = name;
    }
}
