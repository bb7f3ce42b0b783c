package io.aplomb.vip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.notify.MailMessage;
import io.aplomb.vip.node.Notifier.Subject;
import io.aplomb.vip.vrrp.router.State;
import org.junit.jupiter.api.Test;

/** Tests against the e-mail texts observed from keepalived 2.2.7. */
final class StateChangeMailsTest {

    private final StateChangeMails mails = new StateChangeMails();

    @Test
    void instance_inEachState_matchesKeepalived() {
        String lost = "=> VRRP Instance is no longer owning VRRP VIPs <=";
        assertThat(mails.on(Subject.INSTANCE, "A", State.BACKUP, true))
                .contains(new MailMessage("VRRP Instance A - Entering BACKUP state", lost));
        assertThat(mails.on(Subject.INSTANCE, "A", State.MASTER, true))
                .contains(
                        new MailMessage(
                                "VRRP Instance A - Entering MASTER state",
                                "=> VRRP Instance is now owning VRRP VIPs <="));
        assertThat(mails.on(Subject.INSTANCE, "A", State.FAULT, true))
                .contains(new MailMessage("VRRP Instance A - Entering FAULT state", lost));
    }

    @Test
    void group_matchesKeepalived() {
        assertThat(mails.on(Subject.GROUP, "G", State.FAULT, true))
                .contains(
                        new MailMessage(
                                "VRRP Group G - Entering FAULT state",
                                "=> All VRRP group instances are now in FAULT state <="));
    }

    @Test
    void repeatedState_isNotReportedAgain() {
        assertThat(mails.on(Subject.INSTANCE, "A", State.BACKUP, false)).isPresent();
        assertThat(mails.on(Subject.INSTANCE, "A", State.FAULT, false)).isEmpty();
        assertThat(mails.on(Subject.INSTANCE, "A", State.INITIALIZE, false)).isEmpty();
        assertThat(mails.on(Subject.INSTANCE, "A", State.BACKUP, false)).isEmpty();
        assertThat(mails.on(Subject.INSTANCE, "B", State.BACKUP, false)).isPresent();
        assertThat(mails.on(Subject.GROUP, "A", State.BACKUP, false)).isPresent();
    }
}
