package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.Message;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.model.AlertWays;
import io.aplomb.cluster.notify.Courier.UndeliveredException;
import io.aplomb.host.notify.Post;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends alerts through the cluster's channels on behalf of components that run without a cluster. <p>Thread-safe. Calls block until the delivery succeeds or the retries are exhausted. */
public final class DirectAlerts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectAlerts.class);
    private static final long TIMEOUT_MS = 30_000;

    private final WebhookCourier webhooks = new WebhookCourier();
    private final TrapCourier traps = new TrapCourier();
    private final Sender sender;

    /** Creates a sender. @param platform the name of the monitored system @param node the name of the sending node */
    public DirectAlerts(String platform, String node) {
        this.sender = new Sender(platform, platform, node, ZoneId.systemDefault());
    }

    /** Validates the options of an alert. Returns an error message, or an empty string if they are valid. */
    public static String problem(String way, Map<String, String> options) {
        return options.keySet().stream()
                .filter(option -> !AlertWays.knows(way, option))
                .findFirst()
                .map(
                        option ->
                                "unknown option %s=; the options are %s"
                                        .formatted(
                                                option, String.join(" ", AlertWays.options(way))))
                .orElse("");
    }

    /** Sends an alert as an HTTP request or an SNMP trap. @param way {@link AlertWays#WEBHOOK} or {@link AlertWays#SNMP} @throws IOException if the delivery fails */
    public void tell(String way, String to, Map<String, String> options, Message message)
            throws IOException, InterruptedException {
        Recipient recipient = Recipient.direct(way, to, options, TIMEOUT_MS);
        Courier courier = way.equals(AlertWays.SNMP) ? traps : webhooks;
        repeatedly(() -> courier.deliver(recipient, message, sender));
    }

    /** Sends an email. @throws IOException if no server accepts it */
    public void mail(List<String> to, Map<String, String> options, Post.Content letter)
            throws IOException, InterruptedException {
        Recipient recipient =
                Recipient.direct(AlertWays.MAIL, String.join(",", to), options, TIMEOUT_MS);
        repeatedly(
                () -> {
                    try {
                        Post.send(
                                MailCourier.route(recipient, sender),
                                to,
                                letter,
                                TrustFile.of(recipient)
                                        .map(SSLContext::getSocketFactory)
                                        .orElse(null));
                    } catch (MessagingException refused) {
                        throw new UndeliveredException(Post.reason(refused), false);
                    }
                });
    }

    @FunctionalInterface
    private interface Delivery {
        void run() throws UndeliveredException, InterruptedException;
    }

    private static void repeatedly(Delivery delivery) throws IOException, InterruptedException {
        for (int tries = 0; ; tries++) {
            try {
                delivery.run();
                return;
            } catch (UndeliveredException failure) {
                if (failure.isLasting() || tries == Alerts.PAUSES.size()) {
                    throw new IOException(failure.getMessage(), failure);
                }
                LOG.warn("retrying an alert: {}", failure.getMessage());
            }
            // Each alert has its own virtual thread, which its owner interrupts on shutdown.
            Thread.sleep(Alerts.PAUSES.get(tries));
        }
    }

    @Override
    public void close() {
        webhooks.close();
    }
}
