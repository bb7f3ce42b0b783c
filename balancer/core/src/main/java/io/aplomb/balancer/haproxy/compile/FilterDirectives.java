package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.TraceFilter;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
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

    static void register(Registry<ProxyDraft> registry, Load load) {
        registry.on("filter", (line, proxy) -> filter(line, proxy, load));
        registry.on("use-fcgi-app", FilterDirectives::application);
    }

    /** Returns the names of the supported filters. */
    static Set<String> filters() {
        return new TreeSet<>(Set.of(CACHE, COMPRESSION, FAST_CGI, TRACE));
    }

    private static void filter(Line line, ProxyDraft proxy, Load load) throws Refusal {
        switch (line.oneOf("filter", filters())) {
            case CACHE -> cache(line, proxy, load);
            case COMPRESSION -> CompressionDirectives.filter(line, proxy);
            case TRACE -> trace(line, proxy);
            default -> application(line, proxy);
        }
    }

    private static void trace(Line line, ProxyDraft proxy) throws Refusal {
        String name = "TRACE";
        Set<String> given = new HashSet<>();
        while (line.hasNext()) {
            String word =
                    line.oneOf(
                            "parameter",
                            List.of(
                                    "name",
                                    "quiet",
                                    "hexdump",
                                    "random-forwarding",
                                    "random-parsing"));
            name = word.equals("name") ? line.text("a name") : name;
            given.add(word);
        }
        proxy.rules.traces.add(
                new TraceFilter(
                        name + "/" + proxy.name(),
                        given.contains("quiet"),
                        given.contains("hexdump"),
                        given.contains("random-forwarding") || given.contains("random-parsing")));
    }

    /** Handles {@code filter cache} (manual 9.4). The line declares the filter order, of which only one is supported. */
    private static void cache(Line line, ProxyDraft proxy, Load load) throws Refusal {
        String name = CacheReader.name(line, load);
        if (!proxy.http.cacheFilters.add(name)) {
            throw line.error(
                    line.last(), "duplicate filter for cache '%s'".formatted(name));
        }
        if (proxy.http.compression != null && proxy.http.compression.isFilter) {
            throw line.error(
                    line.keyword(),
                    "responses are stored before they are compressed",
                    "move this line above 'filter compression'");
        }
    }

    private static void application(Line line, ProxyDraft proxy) throws Refusal {
        Word name = line.take("the name of an fcgi-app section");
        Word other = proxy.backend.fastCgiApp;
        if (other != null && !other.is(name.text())) {
            throw line.error(
                    name, "a backend can have only one application, and it already uses '%s'".formatted(other.text()));
        }
        proxy.backend.fastCgiApp = name;
    }
}
