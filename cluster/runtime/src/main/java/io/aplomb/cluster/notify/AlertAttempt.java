package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.notify.Destination;
import io.aplomb.host.notify.NotificationService;
import io.aplomb.host.notify.UndeliveredException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to deliver a message, with the present values of the recipient's secrets. */
record AlertAttempt(
        SecretSource source, NotificationService notifications, ScriptAlertChannel scripts) {
    private static final Logger LOG = LoggerFactory.getLogger(AlertAttempt.class);

    /**
     * Blocks until the attempt has ended.
     *
     * @throws UndeliveredException with a reason that contains no secret
     */
    void make(Recipient configured, AlertMessage message, AlertSender sender)
            throws UndeliveredException, InterruptedException {
        SecretExpansion secrets = new SecretExpansion(source);
        Recipient recipient = configured.withValues(secrets::expand);
        Optional<String> missing = secrets.failure();
        if (missing.isPresent()) {
            throw new UndeliveredException(missing.get(), true);
        }
        Optional<String> transport = recipient.transport();
        try {
            if (transport.isPresent()) {
                notifications.send(
                        destination(transport.get(), recipient),
                        sender.notification(recipient, message));
                return;
            }
            String output = scripts.deliver(recipient, message, sender);
            if (!output.isEmpty()) {
                LOG.info("alert {}: {}", recipient.key(), secrets.redact(output));
            }
        } catch (UndeliveredException failure) {
            throw new UndeliveredException(
                    secrets.redact(String.valueOf(failure.getMessage())), failure.isPermanent());
        }
    }

    static Destination destination(String transport, Recipient recipient) {
        return new Destination(
                transport, recipient.value(), recipient.options(), recipient.timeoutMs());
    }
}
