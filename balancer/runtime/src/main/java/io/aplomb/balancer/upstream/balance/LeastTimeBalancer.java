package io.aplomb.balancer.upstream.balance;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code least-time}, which minimizes response time x (requests in progress + 1) /
 * weight.
 *
 * <p>An idle server's time decays, so that a formerly slow server is measured again. A busy
 * server's time does not, because it may be hanging. An unmeasured server gets one request
 * immediately and counts as the slowest until it responds.
 */
final class LeastTimeBalancer<C extends Candidate> implements Balancer<C> {
    private final Function<C, MovingAverage> times;
    private List<Timed<C>> servers = List.of();

    private static final class Timed<C extends Candidate> extends UsableCandidates.Entry<C> {
        double cost;

        Timed(C candidate) {
            super(candidate);
        }
    }

    LeastTimeBalancer(Function<C, MovingAverage> times) {
        this.times = times;
    }

    @Override
    public void update(List<? extends C> candidates) {
        servers = UsableCandidates.<C>of(candidates).stream().map(Timed<C>::new).toList();
    }

    @Override
    public @Nullable C pick(Selection selection) {
        double slowest = 1;
        for (Timed<C> server : servers) {
            slowest = Math.max(slowest, times.apply(server.candidate).value());
        }
        for (Timed<C> server : servers) {
            server.cost = delay(server.candidate, slowest, selection.nowMs()) / server.weight;
        }
        Timed<C> chosen =
                UsableCandidates.best(servers, selection, (one, best) -> one.cost < best.cost);
        return chosen == null ? null : chosen.candidate;
    }

    private double delay(C server, double slowest, long nowMs) {
        MovingAverage average = times.apply(server);
        double time = average.value();
        int active = server.activeConnections();
        if (active == 0) {
            return time < 0 ? 0 : time * average.freshness(nowMs);
        }
        return (time < 0 ? slowest : time) * (active + 1);
    }
}
