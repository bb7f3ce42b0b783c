package io.aplomb.balancer.state;

/**
 * Listener for the results of live traffic on a server ({@code observe layer4|layer7}). Called on
 * event loops; must not block.
 */
public interface TrafficObserver {

    /** An observer that ignores all events. */
    TrafficObserver NONE =
            new TrafficObserver() {
                @Override
                public void connected() {}

                @Override
                public void connectionFailed() {}

                @Override
                public void responseReceived(int status) {}

                @Override
                public void responseFailed(String cause) {}
            };

    /** Reports an established connection. */
    void connected();

    /** Reports a failed connection attempt. */
    void connectionFailed();

    /** Reports a valid response. */
    void responseReceived(int status);

    /** Reports a missing or invalid response. The cause is text for the log. */
    void responseFailed(String cause);

    /** Reports that the request is retried on another server ({@code retry-on}). */
    default void retriedElsewhere() {}
}
