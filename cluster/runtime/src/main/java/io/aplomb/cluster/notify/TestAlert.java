package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.notify.Destination;
import io.aplomb.host.notify.NotificationService;
import io.aplomb.host.notify.UndeliveredException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The test message of {@code aplomb alert test}. It bypasses the alert log, so that its sender
 * learns the result.
 */
public final class TestAlert {
    private TestAlert() {}

    /**
     * The result for one recipient.
     *
     * @param recipient its configured value, or else the path of its script
     */
    public record Result(String recipient, Optional<String> failure) {}

    /**
     * Makes one attempt from this node for each enabled recipient. Blocks for up to the timeout of
     * each.
     */
    public static List<Result> send(ClusterState state, String self, SecretSource source)
            throws InterruptedException {
        long nowMs = System.currentTimeMillis();
        AlertMessage message =
                AlertMessage.of(
                        new AlertRecord(
                                nowMs,
                                nowMs,
                                new AlertEvent.ResourceNotice("alerts", self, "test", ""),
                                0));
        AlertSender sender =
                new AlertSender(
                        AlertService.name(state),
                        state.membership().id(),
                        self,
                        ZoneId.systemDefault());
        List<Result> results = new ArrayList<>();
        for (Recipient configured : AlertService.recipients(state)) {
            SecretExpansion secrets = new SecretExpansion(source);
            Recipient recipient = configured.withValues(secrets::expand);
            Optional<String> failure =
                    secrets.failure().isPresent()
                            ? secrets.failure()
                            : attempt(recipient, message, sender);
            results.add(
                    new Result(
                            configured.value().isEmpty() ? configured.path() : configured.value(),
                            failure.map(secrets::redact)));
        }
        return results;
    }

    private static Optional<String> attempt(
            Recipient recipient, AlertMessage message, AlertSender sender)
            throws InterruptedException {
        Optional<String> transport = recipient.transport();
        try (NotificationService notifications = new NotificationService()) {
            if (transport.isEmpty()) {
                var _ = new ScriptAlertChannel().deliver(recipient, message, sender);
            } else {
                notifications.send(
                        new Destination(
                                transport.get(),
                                recipient.value(),
                                recipient.options(),
                                recipient.timeoutMs()),
                        sender.notification(recipient, message));
            }
            return Optional.empty();
        } catch (UndeliveredException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }
}
