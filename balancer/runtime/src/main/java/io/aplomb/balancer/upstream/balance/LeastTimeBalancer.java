package io.aplomb.balancer.upstream.balance;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@code least-time}: the least response time x (requests in progress + 1) / weight.
 *
 * <p>The time of an idle server fades, so that one which was slow is measured again. That of a busy
 * one does not: it may hang. A server without a time gets one request at once, and counts as the
 * slowest until it has answered.
 */
final class LeastTimeBalancer<C extends Candidate> implements Balancer<C> {
    private final Function<C, MovingAverage> times;
    private List<Timed<C>> servers = List.of();

    private static final class Timed<C extends Candidate> extends Usable.Entry<C> {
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
        servers = Usable.<C>of(candidates).stream().map(Timed<C>::new).toList();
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
        Timed<C> chosen = Usable.best(servers, selection, (one, best) -> one.cost < best.cost);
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

    @Override
    public boolean dynamic() {
        return true;
    }
}
