package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.notify.NotificationService;
import io.aplomb.host.notify.UndeliveredException;
import java.util.Optional;

/**
 * The test message of {@code aplomb alert test} and of {@code apply}. It bypasses the alert log, so
 * that its sender learns the result.
 */
public final class TestAlert {
    private TestAlert() {}

    /**
     * Makes one attempt from this node, and returns the reason of its failure. Blocks for up to the
     * recipient's timeout.
     */
    public static Optional<String> send(
            Recipient recipient, ClusterState state, String self, SecretSource source)
            throws InterruptedException {
        long nowMs = System.currentTimeMillis();
        AlertEvent event = new AlertEvent.ResourceNotice("alerts", self, "test", "");
        try (NotificationService notifications = new NotificationService()) {
            new AlertAttempt(source, notifications, new ScriptAlertChannel())
                    .make(
                            recipient,
                            AlertMessage.of(new AlertRecord(nowMs, nowMs, event, 0)),
                            AlertService.sender(state, self));
            return Optional.empty();
        } catch (UndeliveredException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }
}
