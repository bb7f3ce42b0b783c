package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.TraceFilter;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** {@code filter} and {@code use-fcgi-app}, which is short for one (manual 9, 10.1.2). */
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

    /** What may stand after {@code filter}. */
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

    /** Manual 9.4: the line states an order, and there is only one. */
    private static void cache(Line line, ProxyDraft proxy, Load load) throws Refusal {
        String name = CacheReader.name(line, load);
        if (!proxy.http.cacheFilters.add(name)) {
            throw line.error(
                    line.last(), "the filter of cache '%s' is there twice".formatted(name));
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
                    name, "a backend has one application, and '%s' is it".formatted(other.text()));
        }
        proxy.backend.fastCgiApp = name;
    }
}
