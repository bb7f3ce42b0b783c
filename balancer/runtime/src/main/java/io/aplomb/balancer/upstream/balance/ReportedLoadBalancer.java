package io.aplomb.balancer.upstream.balance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code load-header}: smooth round robin by weight x spare capacity, where spare
 * capacity is 100 % minus the load that the server reports.
 *
 * <p>Always selecting the least loaded server would send it all traffic until its next report
 * (Mitzenmacher, "How useful is old information?"). A fully loaded server keeps 1 % so that it can
 * report again. A server that has not reported counts as half loaded.
 */
final class ReportedLoadBalancer<C extends Candidate> implements Balancer<C> {
    private static final double FULL_PERCENT = 100;

    private final Function<C, MovingAverage> loads;
    private List<Turn<C>> turns = List.of();

    private static final class Turn<C extends Candidate> extends UsableCandidates.Entry<C> {
        double credit;

        Turn(C candidate, double credit) {
            super(candidate);
            this.credit = credit;
        }
    }

    ReportedLoadBalancer(Function<C, MovingAverage> loads) {
        this.loads = loads;
    }

    @Override
    public void update(List<? extends C> candidates) {
        Map<Integer, Double> credits = new HashMap<>();
        turns.forEach(turn -> credits.put(turn.candidate.id(), turn.credit));
        turns =
                UsableCandidates.<C>of(candidates).stream()
                        .map(each -> new Turn<>(each, credits.getOrDefault(each.id(), 0.0)))
                        .toList();
    }

    @Override
    public @Nullable C pick(Selection selection) {
        double total = 0;
        for (Turn<C> turn : turns) {
            if (!turn.candidate.saturated() && !selection.avoids(turn.candidate)) {
                double share = turn.weight * sparePercent(turn.candidate);
                turn.credit += share;
                total += share;
            }
        }
        Turn<C> chosen =
                UsableCandidates.best(turns, selection, (one, best) -> one.credit > best.credit);
        if (chosen == null) {
            return null;
        }
        chosen.credit -= total;
        return chosen.candidate;
    }

    private double sparePercent(C server) {
        double load = loads.apply(server).value();
        return load < 0 ? FULL_PERCENT / 2 : Math.max(1, FULL_PERCENT - load);
    }
}
