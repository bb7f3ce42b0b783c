package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's state of a balancer's ACME certificates, which its daemon sends. Immutable.
 *
 * @param certificates by {@link AcmeReport#idOf id}
 */
public record AcmeUpdate(Map<String, Certificate> certificates) {

    public AcmeUpdate {
        certificates = Map.copyOf(certificates);
    }

    /**
     * The state of one certificate.
     *
     * @param stored the PEM text of the cluster's certificate with its key, if it has one
     * @param mayOrder whether this balancer is the only one that is permitted to order
     * @param challenges the pending challenges of the other balancers
     * @param answeredByAll the id of this balancer's challenge, once all the others answer it
     */
    public record Certificate(
            @Nullable String stored,
            boolean mayOrder,
            List<Challenge> challenges,
            @Nullable String answeredByAll) {
        public Certificate {
            challenges = List.copyOf(challenges);
        }
    }
}
