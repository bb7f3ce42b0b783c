package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests lease grants and revocations, one heartbeat at a time. */
class LeasesTest {
    private static final long MS = 1_000_000;
    private static final Set<String> VOTERS = Set.of("a", "b", "c");
    private static final int LEASE = 300;
    private static final Map<String, Long> ALL = Map.of("a", 1L, "b", 1L, "c", 1L);

    private static Leases node(String name) {
        Leases leases = new Leases(name, LEASE, LEASE, 0);
        leases.update(VOTERS, true, Map.of("a", 1L, "b", 1L, "c", 1L), LEASE);
        return leases;
    }

    /** Delivers one heartbeat with no latency. */
    private static void heartbeat(
            Leases from, String fromName, Leases to, String toName, long nowNs) {
        to.received(fromName, from.heartbeat(toName, nowNs), nowNs);
    }

    @Test
    void lease_withOneOtherGrant_countsFromRequest() {
        Leases a = node("a");
        Leases b = node("b");
        heartbeat(a, "a", b, "b", 1000 * MS);
        heartbeat(b, "b", a, "a", 1100 * MS);

        assertThat(a.leaseUntilNs(1100 * MS)).isEqualTo(1300 * MS);
    }

    @Test
    void lease_withoutOtherGrants_isNotHeld() {
        Leases a = node("a");

        assertThat(a.leaseUntilNs(1000 * MS)).isLessThan(1000 * MS);
    }

    @Test
    void grant_forRevokedSession_isNotIssued_andLastOneStaysValid() {
        Leases a = node("a");
        Leases b = node("b");
        heartbeat(a, "a", b, "b", 1000 * MS);
        heartbeat(b, "b", a, "a", 1010 * MS);
        b.update(VOTERS, true, Map.of("b", 1L, "c", 1L), LEASE);
        heartbeat(a, "a", b, "b", 1050 * MS);
        heartbeat(b, "b", a, "a", 1060 * MS);

        assertThat(a.leaseUntilNs(1060 * MS)).isEqualTo(1300 * MS);
        assertThat(b.remainingMs("a", 1060 * MS)).isEqualTo(240);
    }

    @Test
    void grant_repeatedToSilentNode_isNotExtended() {
        Leases a = node("a");
        Leases b = node("b");
        heartbeat(a, "a", b, "b", 1000 * MS);
        for (long nowMs = 1000; nowMs <= 1200; nowMs += 50) {
            LeaseHeartbeat _ = b.heartbeat("a", nowMs * MS);
        }
        b.update(VOTERS, true, Map.of("b", 1L, "c", 1L), LEASE);

        assertThat(b.remainingMs("a", 1200 * MS)).isEqualTo(100);
    }

    @Test
    void grant_ofPreviousProcess_isAssumedAtStartup() {
        Leases b = new Leases("b", LEASE, LEASE, 5000 * MS);

        assertThat(b.remainingMs("a", 5100 * MS)).isEqualTo(200);
    }

    @Test
    void grant_beforeVoterHasSession_isNotIssued() {
        Leases a = node("a");
        Leases b = new Leases("b", LEASE, LEASE, 0);
        b.update(VOTERS, false, Map.of("a", 1L, "b", 1L, "c", 1L), LEASE);
        heartbeat(a, "a", b, "b", 1000 * MS);
        heartbeat(b, "b", a, "a", 1010 * MS);

        assertThat(a.leaseUntilNs(1010 * MS)).isLessThan(1010 * MS);
    }

    @Test
    void lease_ofOlderSession_isInvalidForNewOne() {
        Leases a = node("a");
        Leases b = node("b");
        heartbeat(a, "a", b, "b", 1000 * MS);
        heartbeat(b, "b", a, "a", 1010 * MS);
        a.update(VOTERS, true, Map.of("a", 2L, "b", 1L, "c", 1L), LEASE);

        assertThat(a.leaseUntilNs(1020 * MS)).isLessThan(1020 * MS);
    }

    @Test
    void revocation_acknowledgedByMajority_expiresWithLongestGrant() {
        LeaseRevocations revocations = new LeaseRevocations();
        NodeSession session = new NodeSession(7, "x", true, true, 1, 0);
        revocations.record("b", new NodeMessage.RevocationAck("a", 7, 1, 100), 1000 * MS);
        assertThat(revocations.expiryNs("a", session, VOTERS)).isEqualTo(LeaseRevocations.NEVER_NS);

        revocations.record("c", new NodeMessage.RevocationAck("a", 7, 1, 250), 1010 * MS);
        assertThat(revocations.expiryNs("a", session, VOTERS)).isEqualTo(1260 * MS);
    }

    @Test
    void acknowledgement_ofEarlierRevocation_isIgnored() {
        LeaseRevocations revocations = new LeaseRevocations();
        revocations.record("b", new NodeMessage.RevocationAck("a", 7, 1, 0), 1000 * MS);
        revocations.record("c", new NodeMessage.RevocationAck("a", 7, 1, 0), 1000 * MS);

        NodeSession again = new NodeSession(7, "x", true, true, 2, 0);
        assertThat(revocations.expiryNs("a", again, VOTERS)).isEqualTo(LeaseRevocations.NEVER_NS);
    }

    @Test
    void acknowledgement_byNonVoter_isIgnored() {
        LeaseRevocations revocations = new LeaseRevocations();
        NodeSession session = new NodeSession(7, "x", true, true, 1, 0);
        revocations.record("b", new NodeMessage.RevocationAck("a", 7, 1, 0), 1000 * MS);
        revocations.record("listener", new NodeMessage.RevocationAck("a", 7, 1, 0), 1000 * MS);

        assertThat(revocations.expiryNs("a", session, VOTERS)).isEqualTo(LeaseRevocations.NEVER_NS);
    }

    @Test
    void grant_whenLeaseTimeShrinks_keepsOriginalDuration() {
        Leases a = node("a");
        Leases b = node("b");
        b.update(VOTERS, true, ALL, 5000);
        heartbeat(a, "a", b, "b", 1000 * MS);
        heartbeat(b, "b", a, "a", 1010 * MS);
        b.update(VOTERS, true, ALL, 100);
        heartbeat(a, "a", b, "b", 1050 * MS);
        heartbeat(b, "b", a, "a", 1060 * MS);

        a.update(VOTERS, true, ALL, 100);
        long until = a.leaseUntilNs(1060 * MS);
        assertThat(until).isLessThanOrEqualTo(6000 * MS);
        b.update(VOTERS, true, Map.of("b", 1L, "c", 1L), 100);
        assertThat(1060 * MS + b.remainingMs("a", 1060 * MS) * MS)
                .isGreaterThanOrEqualTo(until)
                .isEqualTo(6000 * MS);
    }

    @Test
    void grant_whenLeaseTimeGrows_reportsLongerDurationImmediately() {
        Leases a = node("a");
        Leases b = node("b");
        heartbeat(a, "a", b, "b", 1000 * MS);
        b.update(VOTERS, true, ALL, 5000);
        heartbeat(b, "b", a, "a", 1010 * MS);

        // Node a does not know the longer lease time yet, and does not need to.
        assertThat(a.leaseUntilNs(1010 * MS)).isEqualTo(1310 * MS);
        assertThat(a.leaseUntilNs(4000 * MS)).isEqualTo(4300 * MS);
        b.update(VOTERS, true, Map.of("b", 1L, "c", 1L), 5000);
        assertThat(b.remainingMs("a", 4000 * MS)).isEqualTo(2000);
    }

    @Test
    void longerGrant_ofPreviousProcess_isNotHiddenByNewGrant() {
        Leases a = node("a");
        Leases b = new Leases("b", 100, 5000, 1000 * MS);
        b.update(VOTERS, true, ALL, 100);
        heartbeat(a, "a", b, "b", 1100 * MS);
        heartbeat(b, "b", a, "a", 1110 * MS);

        b.update(VOTERS, true, Map.of("b", 1L, "c", 1L), 100);
        assertThat(b.remainingMs("a", 1200 * MS)).isEqualTo(4800);
    }
}
