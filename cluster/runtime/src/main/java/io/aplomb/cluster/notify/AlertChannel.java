package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;

/**
 * Transport that delivers alerts to a recipient. Implementations are thread-safe and block until
 * the delivery succeeds or times out.
 */
interface AlertChannel {

    /**
     * Delivers one message. @throws UndeliveredException if the delivery is known to have
     * failed @throws InterruptedException if the node shuts down during the delivery
     */
    void deliver(Recipient recipient, AlertMessage message, AlertSender sender)
            throws UndeliveredException, InterruptedException;

    /**
     * Returns the default number of retries, which the recipient's {@code retries} option
     * overrides.
     */
    int retries();

    /** Thrown when a message could not be delivered. */
    final class UndeliveredException extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean permanent;

        /**
         * Creates an exception. @param permanent whether the failure is permanent, so that a retry
         * is pointless
         */
        UndeliveredException(String reason, boolean permanent) {
            super(reason);
            this.permanent = permanent;
        }

        boolean isPermanent() {
            return permanent;
        }
    }
}
