package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.routing.peers.Contact.Step;
import org.junit.jupiter.api.Test;

class ContactTest {

    private final Contact contact = new Contact(0);

    @Test
    void silentPeer_isKeptAwhile_thenGivenUpAndCalledAgain() {
        assertThat(contact.due(0)).isEqualTo(Step.CALL);
        contact.calling(0);
        assertThat(contact.due(100)).isEqualTo(Step.NOTHING);
        contact.together(200);
        assertThat(contact.due(3_200)).isEqualTo(Step.BEAT);
        contact.spoke(3_200);
        assertThat(contact.due(3_300)).isEqualTo(Step.NOTHING);
        contact.heard(4_000);
        contact.spoke(13_000);
        assertThat(contact.due(13_999)).isEqualTo(Step.NOTHING);
        assertThat(contact.due(14_000)).isEqualTo(Step.HANG_UP);
        contact.apart(14_000, 500);
        assertThat(contact.due(15_499)).isEqualTo(Step.NOTHING);
        assertThat(contact.due(15_500)).isEqualTo(Step.CALL);
    }

    @Test
    void peerThatDoesNotAnswerTheGreeting_isGivenUp() {
        contact.calling(0);
        assertThat(contact.due(4_999)).isEqualTo(Step.NOTHING);
        assertThat(contact.due(5_000)).isEqualTo(Step.HANG_UP);
    }
}
