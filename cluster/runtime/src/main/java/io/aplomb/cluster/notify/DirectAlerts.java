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

/**
 * The cluster's couriers for who is no cluster. Any thread; blocks until somebody is told, or the
 * tries are over.
 */
public final class DirectAlerts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectAlerts.class);
    private static final long TIMEOUT_MS = 30_000;

    private final WebhookCourier webhooks = new WebhookCourier();
    private final TrapCourier traps = new TrapCourier();
    private final Sender sender;

    /**
     * @param platform what is looked after
     * @param node who tells
     */
    public DirectAlerts(String platform, String node) {
        this.sender = new Sender(platform, platform, node, ZoneId.systemDefault());
    }

    /** Why words for an alert make no sense; empty where they do. */
    public static String problem(String way, Map<String, String> options) {
        return options.keySet().stream()
                .filter(option -> !AlertWays.knows(way, option))
                .findFirst()
                .map(
                        option ->
                                "it does not know %s=; its options are %s"
                                        .formatted(
                                                option, String.join(" ", AlertWays.options(way))))
                .orElse("");
    }

    /**
     * Tells by a request of HTTP or a trap.
     *
     * @param way {@link AlertWays#WEBHOOK} or {@link AlertWays#SNMP}
     * @throws IOException when it did not arrive
     */
    public void tell(String way, String to, Map<String, String> options, Message message)
            throws IOException, InterruptedException {
        Recipient recipient = Recipient.direct(way, to, options, TIMEOUT_MS);
        Courier courier = way.equals(AlertWays.SNMP) ? traps : webhooks;
        repeatedly(() -> courier.deliver(recipient, message, sender));
    }

    /**
     * Sends a letter.
     *
     * @throws IOException when no server took it
     */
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
                LOG.warn("an alert is sent again: {}", failure.getMessage());
            }
            // Each alert has a virtual thread of its own, which its owner interrupts at the end.
            Thread.sleep(Alerts.PAUSES.get(tries));
        }
    }

    @Override
    public void close() {
        webhooks.close();
    }
}
