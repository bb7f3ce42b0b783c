package io.aplomb.balancer.routing.cache;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.BundledService;
import io.aplomb.base.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The caches of one configuration. Thread-safe. */
public interface Caches extends AutoCloseable {
    /** Factory that the cache module declares as a service. */
    interface Provider {
        Caches create(ProxyConfig config, Clock clock);
    }

    /**
     * Creates the caches of a configuration.
     *
     * @throws IllegalStateException if it has a cache and the program lacks the cache module
     */
    static Caches of(ProxyConfig config, Clock clock) {
        if (config.caches().isEmpty()) {
            return NoCaches.INSTANCE;
        }
        return BundledService.of(Provider.class)
                .orElseThrow(() -> new IllegalStateException("the cache module is missing"))
                .create(config, clock);
    }

    /**
     * Runs {@code cache-use} on a stream's event loop.
     *
     * @param earlier the result of an earlier rule for the same request, without a hit, or null;
     *     the returned transaction replaces it
     */
    CacheTransaction use(String name, SampleContext stream, @Nullable CacheTransaction earlier);

    /** Takes over the contents of unchanged caches on a reload. */
    void continueFrom(Caches previous);

    /** Returns the output of {@code show cache}. */
    String describe();

    /** Returns the status of each cache, in the order of the configuration. */
    List<ProxyStatus.CacheStatus> statuses();

    /** Returns the metrics of the caches in Prometheus's text format. */
    String metrics();

    /**
     * Runs a subcommand of {@code aplomb cache}, which may block. Returns empty without a cache.
     */
    Optional<ActionOutcome> command(List<String> arguments);

    /**
     * Reports a head that was refused for its size, which long lists of tags often cause.
     *
     * @param start the head as far as it was read
     */
    void headTooLarge(boolean response, String start);

    /** Returns the operations for replication between balancers; empty without a cache. */
    Optional<CacheReplica> replica();

    /** Frees the contents that no later configuration has taken over. */
    @Override
    void close();
}
