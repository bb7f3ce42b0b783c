package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.SampleFetch;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Registry of all sample fetch methods by name. Immutable. */
public final class Fetches {

    private static final NavigableMap<String, SampleFetch> BY_NAME = registry();

    private Fetches() {}

    /** Returns the fetch with this name or alias, or null. */
    public static @Nullable SampleFetch find(String name) {
        return BY_NAME.get(name);
    }

    /** Returns all names and aliases. */
    public static NavigableSet<String> names() {
        return Collections.unmodifiableNavigableSet(new TreeSet<>(BY_NAME.keySet()));
    }

    private static NavigableMap<String, SampleFetch> registry() {
        FetchTable table = new FetchTable();
        InternalFetches.register(table);
        AclFetch.register(table);
        ProxyFetches.register(table);
        RuleFetches.register(table);
        DistccFetches.register(table);
        ConnectionFetches.register(table);
        CounterFetches.register(table);
        StreamMetricFetches.register(table);
        TlsFetches.register(table);
        CertificateFetches.register(table);
        PayloadFetches.register(table);
        RequestFetches.register(table);
        HeaderFetches.register(table);
        CookieFetches.register(table);
        UrlFetches.register(table);
        BodyFetches.register(table);
        HtxFetches.register(table);
        AuthFetches.register(table);
        CaptureFetches.register(table);
        return Collections.unmodifiableNavigableMap(new TreeMap<>(table.byName()));
    }
}
