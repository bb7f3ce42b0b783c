package io.aplomb.host.notify;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.api.notify.Notification;

/**
 * Delivers notifications by email, webhook or SNMP trap. Each call makes one attempt and blocks
 * until it succeeds, fails or times out; {@link RetryPolicy} repeats it. Thread-safe.
 */
public final class NotificationService implements AutoCloseable {
    private static final int TRAP_RETRIES = 2;

    private final WebhookSender webhooks = new WebhookSender();

    /**
     * Delivers a notification.
     *
     * @throws UndeliveredException if the delivery is known to have failed
     */
    public void send(Destination destination, Notification notification)
            throws UndeliveredException, InterruptedException {
        switch (destination.transport()) {
            case AlertTransports.MAIL -> MailSender.send(destination, notification);
            case AlertTransports.WEBHOOK -> webhooks.send(destination, notification);
            case AlertTransports.SNMP -> TrapSender.send(destination, notification);
            default ->
                    throw new UndeliveredException(
                            "unknown transport " + destination.transport(), true);
        }
    }

    /**
     * Returns the destination's {@code retries} option, or the default of its transport if the
     * option is unset or invalid.
     */
    public static int retries(Destination destination) {
        boolean trap = destination.transport().equals(AlertTransports.SNMP);
        int byDefault = trap ? TRAP_RETRIES : RetryPolicy.DEFAULT.retries();
        try {
            return destination.number("retries", byDefault);
        } catch (UndeliveredException invalid) {
            return byDefault;
        }
    }

    /** Aborts the webhook requests in progress. */
    @Override
    public void close() {
        webhooks.close();
    }
}
