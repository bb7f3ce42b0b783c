package io.aplomb.balancer.upstream.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Balancer that selects the server with the least load relative to its weight. Ties go to the
 * server whose load or weight changed least recently.
 *
 * <p>With C connections in progress and weight W: {@code leastconn} selects an idle server,
 * otherwise the lowest (C+1)/W, counting the new connection as HAProxy does; {@code sed} (shortest
 * expected delay) selects the lowest (C+1)/W; {@code nq} (never queue) selects the heaviest idle
 * server, otherwise it acts like {@code sed}. The last two are the Linux IPVS schedulers of the
 * same names.
 */
final class LeastLoadBalancer<C extends Candidate> implements Balancer<C> {

    /** The rule for comparing loads. */
    enum Rule {
        LEAST_CONNECTIONS,
        SHORTEST_EXPECTED_DELAY,
        NEVER_QUEUE
    }

    private final Rule rule;
    private List<Recent<C>> servers = List.of();
    private long changes;

    private static final class Recent<C extends Candidate> extends UsableCandidates.Entry<C> {
        long lastChange;

        Recent(C candidate, long lastChange) {
            super(candidate);
            this.lastChange = lastChange;
        }

        /**
         * Reports a full queue only, because a server's own queue fills before the backend's
         * (manual 5.2, "maxqueue").
         */
        @Override
        boolean isFull() {
            return candidate.queueFull();
        }
    }

    LeastLoadBalancer(Rule rule) {
        this.rule = rule;
    }

    @Override
    public void update(List<? extends C> candidates) {
        Map<Integer, Long> previous = new HashMap<>();
        for (Recent<C> server : servers) {
            if (server.weight == server.candidate.effectiveWeight()) {
                previous.put(server.candidate.id(), server.lastChange);
            }
        }
        var next = new ArrayList<Recent<C>>();
        for (C candidate : UsableCandidates.<C>of(candidates)) {
            next.add(new Recent<>(candidate, previous.getOrDefault(candidate.id(), ++changes)));
        }
        servers = next;
    }

    @Override
    public @Nullable C pick(Selection selection) {
        Recent<C> chosen = UsableCandidates.best(servers, selection, this::better);
        if (chosen == null) {
            return null;
        }
        chosen.lastChange = ++changes;
        return chosen.candidate;
    }

    @Override
    public boolean tracksLoad() {
        return true;
    }

    @Override
    public void released(C server) {
        for (Recent<C> each : servers) {
            if (each.candidate == server) {
                each.lastChange = ++changes;
            }
        }
    }

    private boolean better(Recent<C> one, Recent<C> best) {
        long connections = one.candidate.activeConnections();
        long bestConnections = best.candidate.activeConnections();
        boolean idle = connections == 0;
        if (rule != Rule.SHORTEST_EXPECTED_DELAY && idle != (bestConnections == 0)) {
            return idle;
        }
        int order =
                rule == Rule.LEAST_CONNECTIONS && idle
                        ? 0
                        : Long.compare(
                                (connections + 1) * best.weight,
                                (bestConnections + 1) * one.weight);
        return order < 0 || (order == 0 && one.lastChange < best.lastChange);
    }
}
