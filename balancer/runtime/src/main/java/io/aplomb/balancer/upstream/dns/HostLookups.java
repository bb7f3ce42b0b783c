package io.aplomb.balancer.upstream.dns;

import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Address lookups for {@code do-resolve} rules. Successful results are cached while valid, and
 * concurrent lookups of the same name share one query. Confined to the section's event loop.
 */
final class HostLookups {

    /** Bounds the cache, because clients may control the names. */
    private static final int MAX_CACHED = 4_096;

    private final DnsClient client;
    private final long validMs;
    private final LongSupplier nowMs;
    private final Map<Key, List<Consumer<@Nullable IpAddress>>> waiting = new HashMap<>();
    private final Map<Key, CacheEntry> cache =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, CacheEntry> eldest) {
                    return size() > MAX_CACHED;
                }
            };

    private record Key(String host, boolean v4First) {}

    private record CacheEntry(IpAddress address, long untilMs) {}

    HostLookups(DnsClient client, long validMs, LongSupplier nowMs) {
        this.client = client;
        this.validMs = validMs;
        this.nowMs = nowMs;
    }

    /** Passes the address, or null if there is none, to the callback, possibly before returning. */
    void find(String host, boolean v4First, Consumer<@Nullable IpAddress> callback) {
        Key key = new Key(host.toLowerCase(Locale.ROOT), v4First);
        CacheEntry held = cache.get(key);
        if (held != null && nowMs.getAsLong() < held.untilMs()) {
            callback.accept(held.address());
            return;
        }
        List<Consumer<@Nullable IpAddress>> others = waiting.get(key);
        if (others != null) {
            others.add(callback);
            return;
        }
        waiting.put(key, new ArrayList<>(List.of(callback)));
        query(key, Question.Type.families(v4First));
    }

    /** Completes all pending lookups with null. */
    void abandon() {
        List.copyOf(waiting.keySet()).forEach(key -> complete(key, null));
    }

    private void query(Key key, List<Question.Type> families) {
        if (families.isEmpty() || client.servers().isEmpty()) {
            complete(key, null);
            return;
        }
        Question question = new Question(key.host(), families.getFirst());
        List<Question.Type> others = families.subList(1, families.size());
        client.resolve(
                question,
                (answer, _) -> {
                    IpAddress address = addressIn(answer);
                    if (address == null) {
                        query(key, others);
                    } else {
                        complete(key, address);
                    }
                });
    }

    private static @Nullable IpAddress addressIn(DnsResult answer) {
        return answer instanceof DnsResult.Records(var records)
                        && records.getFirst() instanceof RecordData.Address(IpAddress address)
                ? address
                : null;
    }

    private void complete(Key key, @Nullable IpAddress address) {
        if (address != null) {
            // Reinsert the entry so that the oldest is evicted first.
            cache.remove(key);
            cache.put(key, new CacheEntry(address, nowMs.getAsLong() + validMs));
        }
        List<Consumer<@Nullable IpAddress>> callbacks = waiting.remove(key);
        if (callbacks != null) {
            callbacks.forEach(callback -> callback.accept(address));
        }
    }
}
