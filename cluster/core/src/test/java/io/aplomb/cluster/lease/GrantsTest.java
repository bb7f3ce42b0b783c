package io.aplomb.cluster.lease;

import static io.aplomb.cluster.lease.Leases.MS;
import static io.aplomb.cluster.lease.Leases.configuration;
import static io.aplomb.cluster.lease.Leases.revoked;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GrantsTest {
    private final Grants grants = new Grants("a", 0, MS);

    private void receive(String peer, long requestedMs, long nowMs) {
        grants.receive(peer, new Heartbeat.Grant(1, 3_000), requestedMs * MS, nowMs * MS);
    }

    @Test
    void lease_ofFiveVoters_endsWithTheThirdLongestGrant() {
        grants.configure(configuration("abcde", 1), MS);
        receive("b", 100, 300);
        receive("c", 300, 300);
        receive("d", 200, 300);

        assertThat(grants.leaseUntilNs()).isEqualTo(3_200 * MS);
    }

    @Test
    void lease_withHalfOfTheVoters_isNotHeld() {
        grants.configure(configuration("abcd", 1), MS);
        receive("b", 100, 100);

        assertThat(grants.leaseUntilNs()).isZero();
    }

    @Test
    void formerVoters_countUntilTheCurrentOnesGiveAFreshGrant() {
        grants.configure(configuration("a", 1), MS);
        grants.configure(configuration("ab", 1), 1_000 * MS);
        receive("b", 1_399, 2_000);
        assertThat(grants.usesFormerVoters()).isTrue();
        assertThat(grants.leaseUntilNs()).isGreaterThan(60_000 * MS);

        receive("b", 1_400, 2_000);

        assertThat(grants.usesFormerVoters()).isFalse();
        assertThat(grants.leaseUntilNs()).isEqualTo(4_400 * MS);
    }

    @Test
    void formerVoters_whenTheCurrentOnesHaveGrantedAsMuch_areDroppedAtOnce() {
        grants.configure(configuration("abc", 1), MS);
        receive("b", 100, 100);
        grants.configure(configuration("abd", 1), 2_000 * MS);

        assertThat(grants.usesFormerVoters()).isFalse();
    }

    @Test
    void formerVoters_whoseLeaseHasJustEnded_areNotKept() {
        grants.configure(configuration("abc", 1), MS);
        receive("b", 100, 100);
        grants.configure(configuration("ade", 1), 3_100 * MS);

        assertThat(grants.usesFormerVoters()).isFalse();
    }

    @Test
    void formerVoters_giveNoLeaseToTheNextSession() {
        grants.configure(configuration("a", 1), MS);
        grants.configure(configuration("ab", 1), 2 * MS);
        grants.configure(configuration("ab", 2), 3 * MS);

        assertThat(grants.leaseUntilNs()).isZero();
    }

    @Test
    void soleVoter_thatIsRevoked_keepsOneLeaseTimeAndReportsIt() {
        grants.configure(configuration("a", 1), MS);
        grants.configure(revoked("a", 1), 1_000 * MS);

        assertThat(grants.leaseUntilNs()).isEqualTo(4_000 * MS);
        assertThat(grants.remainingMs("a", 1_000 * MS + 1)).as("rounded up").isEqualTo(3_000);
        assertThat(grants.remainingMs("a", 4_500 * MS)).isEqualTo(-500);
    }

    @Test
    void session_thatBeginsRevoked_getsNoGrantFromItsOwnNode() {
        grants.configure(configuration("a", 1), MS);
        grants.configure(revoked("a", 2), 1_000 * MS);
        grants.configure(revoked("a", 2), 2_000 * MS);

        assertThat(grants.leaseUntilNs()).isZero();
    }
}
