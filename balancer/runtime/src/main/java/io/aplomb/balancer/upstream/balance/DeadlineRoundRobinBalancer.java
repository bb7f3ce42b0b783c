package io.aplomb.balancer.upstream.balance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code roundrobin} in HAProxy's order: earliest deadline first, in rounds whose
 * length is the sum of the weights. A server is due every sum / weight selections. If none is due,
 * the heaviest server without a turn in this round goes next (weights 3/1 give a a a b).
 *
 * <p>A saturated or avoided server loses its turn. A change moves only the affected server's
 * deadline, because restarting the round would starve light servers.
 */
final class DeadlineRoundRobinBalancer<C extends Candidate> implements Balancer<C> {

    /** Servers with a deadline in this round. */
    private final PriorityQueue<Turn> scheduled = new PriorityQueue<>(Turn::byDeadline);

    /** Servers that have not had a turn in this round yet. */
    private PriorityQueue<Turn> waiting = new PriorityQueue<>(Turn::byWeight);

    /** Servers that have had their last turn in this round. */
    private PriorityQueue<Turn> finished = new PriorityQueue<>(Turn::byWeight);

    /** Servers skipped during the current selection; otherwise empty. */
    private final Deque<Turn> skipped = new ArrayDeque<>();

    private Map<C, Turn> turns = Map.of();
    private long totalWeight;
    private long roundLength;

    /** Number of turns since the round started, which is the clock for the deadlines. */
    private long position;

    private long arrivals;

    private final class Turn {
        final C candidate;

        /** 0 while the server is excluded. */
        int weight;

        long due;
        long previousDue;

        /** Accumulated remainder of the divisions by the weight. */
        long remainder;

        /** Tie breaker: the server that joined its queue first goes first. */
        long arrival;

        Turn(C candidate) {
            this.candidate = candidate;
        }

        int byDeadline(Turn other) {
            long order = due != other.due ? due - other.due : lateness() - other.lateness();
            return Long.signum(order != 0 ? order : arrival - other.arrival);
        }

        int byWeight(Turn other) {
            return weight != other.weight
                    ? other.weight - weight
                    : Long.compare(arrival, other.arrival);
        }

        private long lateness() {
            return Math.floorDiv(remainder - weight, Candidate.WEIGHT_SCALE);
        }

        void join(PriorityQueue<Turn> queue) {
            arrival = arrivals++;
            queue.add(this);
        }

        void schedule() {
            join(due < Math.min(roundLength, totalWeight) ? scheduled : finished);
        }

        void advance() {
            previousDue = due;
            remainder += totalWeight;
            due += remainder / weight;
            remainder %= weight;
            position++;
        }

        void changeWeight(int wanted) {
            if (wanted == weight) {
                return;
            }
            boolean returns = weight == 0;
            boolean waited =
                    !returns
                            && !scheduled.remove(this)
                            && !finished.remove(this)
                            && waiting.remove(this);
            totalWeight += wanted - weight;
            weight = wanted;
            if (weight == 0) {
                return;
            }
            if (waited) {
                join(waiting);
            } else if (returns) {
                due = position + (totalWeight - position) / weight;
                schedule();
            } else {
                long interval = totalWeight / weight;
                long sooner = Math.min(due, previousDue + interval);
                due = sooner > position + 1 ? sooner : position + interval;
                remainder = 0;
                schedule();
            }
        }
    }

    @Override
    public void update(List<? extends C> candidates) {
        Map<C, Turn> previous = new HashMap<>(turns);
        turns = new HashMap<>();
        for (C candidate : candidates) {
            Turn known = previous.remove(candidate);
            Turn turn = known == null ? new Turn(candidate) : known;
            turns.put(candidate, turn);
            turn.changeWeight(candidate.usable() ? candidate.effectiveWeight() : 0);
        }
        previous.values().forEach(removed -> removed.changeWeight(0));
        if (roundLength == 0) {
            startRound();
        }
    }

    @Override
    public @Nullable C pick(Selection selection) {
        if (totalWeight == 0) {
            return null;
        }
        Turn chosen = nextAvailable(selection);
        boolean roundEnded = chosen == null;
        if (roundEnded) {
            startRound();
            chosen = nextAvailable(selection);
        }
        if (chosen == null) {
            chosen = takeAvoided();
        }
        if (chosen != null) {
            chosen.schedule();
        }
        for (Turn turn = skipped.poll(); turn != null; turn = skipped.poll()) {
            if (roundEnded) {
                turn.join(waiting);
            } else {
                turn.schedule();
            }
        }
        return chosen == null ? null : chosen.candidate;
    }

    private void startRound() {
        PriorityQueue<Turn> empty = waiting;
        waiting = finished;
        finished = empty;
        roundLength = totalWeight;
        position = 0;
    }

    /**
     * Returns the next server that is neither saturated nor avoided, or null if the round ends
     * first.
     */
    private @Nullable Turn nextAvailable(Selection selection) {
        for (Turn turn = next(); turn != null; turn = next()) {
            turn.advance();
            if (!turn.candidate.saturated() && !selection.avoids(turn.candidate)) {
                return turn;
            }
            skipped.push(turn);
        }
        return null;
    }

    private @Nullable Turn next() {
        Turn earliest = scheduled.peek();
        if (waiting.isEmpty() || (earliest != null && earliest.due <= position)) {
            return scheduled.poll();
        }
        Turn heaviest = waiting.remove();
        heaviest.due = position;
        heaviest.remainder = 0;
        return heaviest;
    }

    private @Nullable Turn takeAvoided() {
        Turn avoided =
                skipped.stream()
                        .filter(turn -> !turn.candidate.saturated())
                        .findFirst()
                        .orElse(null);
        skipped.remove(avoided);
        return avoided;
    }

    @Override
    public boolean retainsUnusableServers() {
        return true;
    }
}
