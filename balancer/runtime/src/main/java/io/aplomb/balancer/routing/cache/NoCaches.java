package io.aplomb.balancer.routing.cache;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.balancer.expr.SampleContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The caches of a configuration without any. */
enum NoCaches implements Caches {
    INSTANCE;

    @Override
    public CacheTransaction use(
            String name, SampleContext stream, @Nullable CacheTransaction earlier) {
        throw new IllegalArgumentException("no cache " + name);
    }

    @Override
    public void continueFrom(Caches previous) {}

    @Override
    public String describe() {
        return "";
    }

    @Override
    public List<ProxyStatus.CacheStatus> statuses() {
        return List.of();
    }

    @Override
    public String metrics() {
        return "";
    }

    @Override
    public Optional<ActionOutcome> command(List<String> arguments) {
        return Optional.empty();
    }

    @Override
    public Optional<CacheReplica> replica() {
        return Optional.empty();
    }

    @Override
    public void headTooLarge(boolean response, String start) {}

    @Override
    public void close() {}
}
