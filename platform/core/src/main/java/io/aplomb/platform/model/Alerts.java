package io.aplomb.platform.model;

import java.util.List;
import java.util.Optional;

/**
 * The recipients of the cluster's alerts.
 *
 * @param mail the mail addresses
 * @param mailServer the SMTP server as {@code HOST} or {@code HOST:PORT}; by default the local one
 * @param webhooks the URLs
 * @param heartbeat the URL that is requested every minute while the platform serves
 */
public record Alerts(
        List<String> mail,
        Optional<String> mailServer,
        List<String> webhooks,
        Optional<String> heartbeat) {
    /**
     * The ID of the cluster's alert that stores the heartbeat URL. It is disabled, so it gets no
     * events.
     */
    public static final String HEARTBEAT_ID = "platform-heartbeat";

    /** No recipients. */
    public static final Alerts NONE =
            new Alerts(List.of(), Optional.empty(), List.of(), Optional.empty());

    /** Returns the receiver of a lab in place of all recipients, if there are any. */
    Alerts inLab() {
        if (mail.isEmpty() && webhooks.isEmpty() && heartbeat.isEmpty()) {
            return NONE;
        }
        String receiver = "http://%s:%d/".formatted(LabPart.CLIENT, LabPart.RECEIVER_PORT);
        return new Alerts(
                List.of(),
                Optional.empty(),
                List.of(receiver),
                heartbeat.map(_ -> receiver + "heartbeat"));
    }
}
