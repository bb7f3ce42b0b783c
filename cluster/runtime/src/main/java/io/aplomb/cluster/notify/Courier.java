package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.Message;
import io.aplomb.cluster.alert.Recipient;

/** Transport that delivers alerts to a recipient. Implementations are thread-safe and block until the delivery succeeds or times out. */
interface Courier {

    /** Delivers one message. @throws UndeliveredException if the delivery is known to have failed @throws InterruptedException if the node shuts down during the delivery */
    void deliver(Recipient recipient, Message message, Sender sender)
            throws UndeliveredException, InterruptedException;

    /** Returns the default number of retries, which the recipient's {@code retries} option overrides. */
    int retries();

    /** Thrown when a message could not be delivered. */
    final class UndeliveredException extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean lasting;

        /** Creates an exception. @param lasting whether the failure is permanent, so that a retry is pointless */
        UndeliveredException(String reason, boolean lasting) {
            super(reason);
            this.lasting = lasting;
        }

        boolean isLasting() {
            return lasting;
        }
    }
}
