package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.model.AlertTransports;
import io.aplomb.cluster.notify.AlertChannel.UndeliveredException;
import io.aplomb.host.notify.SmtpSender;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends alerts through the cluster's channels on behalf of components that run without a cluster.
 *
 * <p>Thread-safe. Calls block until the delivery succeeds or the retries are exhausted.
 */
public final class DirectAlerts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectAlerts.class);
    private static final long TIMEOUT_MS = 30_000;

    private final WebhookAlertChannel webhooks = new WebhookAlertChannel();
    private final SnmpAlertChannel traps = new SnmpAlertChannel();
    private final AlertSender sender;

    /**
     * Creates a sender. @param platform the name of the monitored system @param node the name of
     * the sending node
     */
    public DirectAlerts(String platform, String node) {
        this.sender = new AlertSender(platform, platform, node, ZoneId.systemDefault());
    }

    /**
     * Validates the options of an alert. Returns an error message, or an empty string if they are
     * valid.
     */
    public static String validate(String transport, Map<String, String> options) {
        return options.keySet().stream()
                .filter(option -> !AlertTransports.supports(transport, option))
                .findFirst()
                .map(
                        option ->
                                "unknown option %s=; the options are %s"
                                        .formatted(
                                                option,
                                                String.join(
                                                        " ", AlertTransports.options(transport))))
                .orElse("");
    }

    /**
     * Sends an alert as an HTTP request or an SNMP trap. @param transport {@link
     * AlertTransports#WEBHOOK} or {@link AlertTransports#SNMP} @throws IOException if the delivery
     * fails
     */
    public void send(String transport, String to, Map<String, String> options, AlertMessage message)
            throws IOException, InterruptedException {
        Recipient recipient = Recipient.direct(transport, to, options, TIMEOUT_MS);
        AlertChannel channel = transport.equals(AlertTransports.SNMP) ? traps : webhooks;
        withRetries(() -> channel.deliver(recipient, message, sender));
    }

    /** Sends an email. @throws IOException if no server accepts it */
    public void mail(List<String> to, Map<String, String> options, SmtpSender.Content content)
            throws IOException, InterruptedException {
        Recipient recipient =
                Recipient.direct(AlertTransports.MAIL, String.join(",", to), options, TIMEOUT_MS);
        withRetries(
                () -> {
                    try {
                        SmtpSender.send(
                                MailAlertChannel.route(recipient, sender),
                                to,
                                content,
                                TrustFile.of(recipient)
                                        .map(SSLContext::getSocketFactory)
                                        .orElse(null));
                    } catch (MessagingException refused) {
                        throw new UndeliveredException(SmtpSender.reason(refused), false);
                    }
                });
    }

    @FunctionalInterface
    private interface Delivery {
        void run() throws UndeliveredException, InterruptedException;
    }

    private static void withRetries(Delivery delivery) throws IOException, InterruptedException {
        for (int tries = 0; ; tries++) {
            try {
                delivery.run();
                return;
            } catch (UndeliveredException failure) {
                if (failure.isPermanent() || tries == AlertService.RETRY_DELAYS.size()) {
                    throw new IOException(failure.getMessage(), failure);
                }
                LOG.warn("retrying an alert: {}", failure.getMessage());
            }
            // Each alert has its own virtual thread, which its owner interrupts on shutdown.
            Thread.sleep(AlertService.RETRY_DELAYS.get(tries));
        }
    }

    @Override
    public void close() {
        webhooks.close();
    }
}
