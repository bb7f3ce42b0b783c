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

/** Address lookups for {@code do-resolve} rules. Successful results are cached while valid, and concurrent lookups of the same name share one query. Confined to the section's event loop. */
final class HostLookups {

    /** Bounds the cache, because clients may control the names. */
    private static final int MAX_KNOWN = 4_096;

    private final Inquirer inquirer;
    private final long validMs;
    private final LongSupplier nowMs;
    private final Map<Wanted, List<Consumer<@Nullable IpAddress>>> waiting = new HashMap<>();
    private final Map<Wanted, Known> known =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Wanted, Known> eldest) {
                    return size() > MAX_KNOWN;
                }
            };

    private record Wanted(String host, boolean v4First) {}

    private record Known(IpAddress address, long untilMs) {}

    HostLookups(Inquirer inquirer, long validMs, LongSupplier nowMs) {
        this.inquirer = inquirer;
        this.validMs = validMs;
        this.nowMs = nowMs;
    }

    /** Passes the address, or null if there is none, to the callback, possibly before returning. */
    void find(String host, boolean v4First, Consumer<@Nullable IpAddress> then) {
        Wanted wanted = new Wanted(host.toLowerCase(Locale.ROOT), v4First);
        Known held = known.get(wanted);
        if (held != null && nowMs.getAsLong() < held.untilMs()) {
            then.accept(held.address());
            return;
        }
        List<Consumer<@Nullable IpAddress>> others = waiting.get(wanted);
        if (others != null) {
            others.add(then);
            return;
        }
        waiting.put(wanted, new ArrayList<>(List.of(then)));
        ask(wanted, Question.Type.families(v4First));
    }

    /** Completes all pending lookups with null. */
    void abandon() {
        List.copyOf(waiting.keySet()).forEach(wanted -> found(wanted, null));
    }

    private void ask(Wanted wanted, List<Question.Type> families) {
        if (families.isEmpty() || inquirer.servers().isEmpty()) {
            found(wanted, null);
            return;
        }
        Question question = new Question(wanted.host(), families.getFirst());
        List<Question.Type> others = families.subList(1, families.size());
        inquirer.ask(
                question,
                (answer, _) -> {
                    IpAddress address = addressIn(answer);
                    if (address == null) {
                        ask(wanted, others);
                    } else {
                        found(wanted, address);
                    }
                });
    }

    private static @Nullable IpAddress addressIn(Answer answer) {
        return answer instanceof Answer.Records(var records)
                        && records.getFirst() instanceof Found.Address(IpAddress address)
                ? address
                : null;
    }

    private void found(Wanted wanted, @Nullable IpAddress address) {
        if (address != null) {
            // Reinsert the entry so that the oldest is evicted first.
            known.remove(wanted);
            known.put(wanted, new Known(address, nowMs.getAsLong() + validMs));
        }
        List<Consumer<@Nullable IpAddress>> askers = waiting.remove(wanted);
        if (askers != null) {
            askers.forEach(asker -> asker.accept(address));
        }
    }
}
