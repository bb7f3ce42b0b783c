package io.aplomb.balancer.upstream.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code smooth-rr}, the smooth weighted round robin that is nginx's default.
 *
 * <p>On each selection, every candidate's credit grows by its weight. The one with the highest
 * credit is selected, and the sum of all weights is subtracted from its credit. Over a cycle, each
 * server is selected in proportion to its weight, at evenly spread turns (weights 3/1 give a a b a,
 * not a a a b). Credits survive weight changes, which avoids bursts.
 *
 * <p>If all weights are equal, the servers form a ring as in HAProxy, and a returning server goes
 * last.
 */
final class RoundRobinBalancer<C extends Candidate> implements Balancer<C> {

    private List<Turn<C>> turns = List.of();

    /** Whether all weights are equal, in which case a cursor suffices. */
    private boolean equalWeights;

    private int cursor;

    private static final class Turn<C extends Candidate> extends UsableCandidates.Entry<C> {
        long credit;

        Turn(C candidate, long credit) {
            super(candidate);
            this.credit = credit;
        }
    }

    @Override
    public void update(List<? extends C> candidates) {
        Map<Integer, Turn<C>> previous = new HashMap<>();
        for (Turn<C> turn : turns) {
            previous.put(turn.candidate.id(), turn);
        }
        var next = new ArrayList<Turn<C>>();
        for (C candidate : UsableCandidates.<C>of(candidates)) {
            Turn<C> known = previous.get(candidate.id());
            next.add(new Turn<>(candidate, known == null ? 0 : rescaled(known, candidate)));
        }
        equalWeights = next.stream().mapToInt(turn -> turn.weight).distinct().count() == 1;
        if (equalWeights) {
            keepOrder(next);
        }
        turns = next;
        cursor = 0;
    }

    private void keepOrder(List<Turn<C>> next) {
        Map<Integer, Integer> positions = new HashMap<>();
        for (int i = 0; i < turns.size(); i++) {
            positions.put(turns.get((cursor + i) % turns.size()).candidate.id(), i);
        }
        next.sort(
                Comparator.comparingInt(
                        turn -> positions.getOrDefault(turn.candidate.id(), positions.size())));
    }

    /** Scales a credit to the new weight so that it represents the same number of turns. */
    private static long rescaled(Turn<?> known, Candidate candidate) {
        return known.credit * candidate.effectiveWeight() / known.weight;
    }

    @Override
    public @Nullable C pick(Selection selection) {
        if (equalWeights) {
            return nextInRotation(selection);
        }
        long total = addCredits(selection);
        if (total == 0) {
            return onlyAvoided(selection);
        }
        Turn<C> chosen =
                UsableCandidates.best(turns, selection, (turn, best) -> turn.credit > best.credit);
        if (chosen == null) {
            return null;
        }
        chosen.credit -= total;
        return chosen.candidate;
    }

    private @Nullable C nextInRotation(Selection selection) {
        for (int i = 0; i < turns.size(); i++) {
            C candidate = turns.get(cursor).candidate;
            cursor = (cursor + 1) % turns.size();
            if (!candidate.saturated() && !selection.avoids(candidate)) {
                return candidate;
            }
        }
        return onlyAvoided(selection);
    }

    private long addCredits(Selection selection) {
        long total = 0;
        for (int i = 0; i < turns.size(); i++) {
            Turn<C> turn = turns.get(i);
            if (!turn.candidate.saturated() && !selection.avoids(turn.candidate)) {
                turn.credit += turn.weight;
                total += turn.weight;
            }
        }
        return total;
    }

    private @Nullable C onlyAvoided(Selection selection) {
        Turn<C> avoided = UsableCandidates.best(turns, selection, (turn, best) -> false);
        return avoided == null ? null : avoided.candidate;
    }
}
