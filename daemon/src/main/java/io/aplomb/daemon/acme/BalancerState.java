package io.aplomb.daemon.acme;

import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ACME state that one machine publishes for the others. Only that machine changes it.
 *
 * @param certificates the certificates of its balancer, by id
 */
record BalancerState(Map<String, Entry> certificates) {

    static final BalancerState EMPTY = new BalancerState(Map.of());

    BalancerState {
        certificates = Map.copyOf(certificates);
    }

    /**
     * The state of one certificate.
     *
     * @param claimed whether the balancer orders it, or asks to
     * @param answered the ids of the other balancers' challenges that this one answers
     */
    record Entry(boolean claimed, @Nullable Challenge challenge, Set<String> answered) {
        Entry {
            answered = Set.copyOf(answered);
        }
    }
}
