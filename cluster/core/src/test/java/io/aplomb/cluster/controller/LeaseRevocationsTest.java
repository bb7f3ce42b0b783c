package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests when the leader considers a revoked lease expired. */
class LeaseRevocationsTest {
    private static final long MS = 1_000_000;
    private static final long ID = 7;
    private static final Set<String> THREE = Set.of("a", "b", "c");

    private final LeaseRevocations revocations = new LeaseRevocations();

    private void acknowledge(String voter, int revocation, long remainingMs) {
        revocations.record(
                voter, new NodeMessage.RevocationAck("a", ID, revocation, remainingMs), 0);
    }

    private long expiryNs(Set<Set<String>> voterSets) {
        NodeSession session =
                NodeSession.started(1, "p", new LeaseTerms(voterSets, false, 100, Set.of()));
        return revocations.expiryNs("a", ID, session.withRevoked(true));
    }

    @Test
    void revocation_acknowledgedByMajority_expiresWithLongestGrant() {
        acknowledge("b", 1, 100);
        assertThat(expiryNs(Set.of(THREE))).isEqualTo(LeaseRevocations.NEVER_NS);
        acknowledge("c", 1, 250);
        assertThat(expiryNs(Set.of(THREE))).isEqualTo(250 * MS);
    }

    @Test
    void acknowledgement_ofOtherRevocation_isIgnored() {
        acknowledge("b", 1, 0);
        acknowledge("c", 2, 0);
        assertThat(expiryNs(Set.of(THREE))).isEqualTo(LeaseRevocations.NEVER_NS);
    }

    @Test
    void acknowledgement_byNonVoter_isIgnored() {
        acknowledge("b", 1, 0);
        acknowledge("listener", 1, 0);
        assertThat(expiryNs(Set.of(THREE))).isEqualTo(LeaseRevocations.NEVER_NS);
    }

    @Test
    void revocation_ofNodeWithStaleVoters_needsEverySet() {
        Set<Set<String>> sets = Set.of(THREE, Set.of("a", "b", "c", "d", "e"));
        Set.of("c", "d", "e").forEach(voter -> acknowledge(voter, 1, 0));
        assertThat(expiryNs(sets)).isEqualTo(LeaseRevocations.NEVER_NS);
        acknowledge("b", 1, 40);
        assertThat(expiryNs(sets)).isEqualTo(40 * MS);
    }
}
