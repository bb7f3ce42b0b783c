package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code first}, which selects the server with the lowest id that has a free slot.
 * Weights matter only if they are 0.
 */
final class FirstBalancer<C extends Candidate> implements Balancer<C> {

    private List<UsableCandidates.Entry<C>> entries = List.of();

    @Override
    public void update(List<? extends C> candidates) {
        entries =
                UsableCandidates.<C>of(candidates).stream()
                        .map(UsableCandidates.Entry::new)
                        .toList();
    }

    @Override
    public @Nullable C pick(Selection selection) {
        UsableCandidates.Entry<C> first =
                UsableCandidates.best(
                        entries,
                        selection,
                        (entry, best) -> entry.candidate.id() < best.candidate.id());
        return first == null ? null : first.candidate;
    }
}
