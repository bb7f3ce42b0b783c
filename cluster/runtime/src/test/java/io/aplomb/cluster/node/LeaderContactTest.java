package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderContactTest {
    private final LeaderContact contact = new LeaderContact(Duration.ofSeconds(5));

    private static long at(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void contact_lastsForOneTimeoutAfterASuccess() {
        assertThat(contact.hasContact(at(0))).isFalse();
        contact.succeeded(at(1));

        assertThat(contact.hasContact(at(6))).isTrue();
        assertThat(contact.hasContact(at(7))).isFalse();
    }

    @Test
    void oneFailedBarrier_afterAPauseOfAnyLength_isNoLossOfQuorum() {
        contact.succeeded(at(0));
        contact.failed(at(600), false);

        assertThat(contact.isQuorumLost(at(600))).isFalse();
        assertThat(contact.isStuck(at(600))).isFalse();

        contact.failed(at(605), true);
        assertThat(contact.isQuorumLost(at(605))).isTrue();
    }

    @Test
    void startingNode_waitsAMinuteForTheOthers() {
        contact.failed(at(5), true);

        assertThat(contact.isQuorumLost(at(60))).isFalse();
        assertThat(contact.isQuorumLost(at(65))).isTrue();
    }

    @Test
    void store_isStuckOnlyWithoutAnExplanation_andWithBackOff() {
        contact.succeeded(at(0));
        contact.failed(at(5), true);
        contact.failed(at(100), false);
        assertThat(contact.isStuck(at(105))).isFalse();
        assertThat(contact.isStuck(at(110))).isTrue();

        contact.backOff();
        contact.failed(at(115), false);
        assertThat(contact.isStuck(at(130))).isFalse();
        assertThat(contact.isStuck(at(135))).isTrue();
    }
}
