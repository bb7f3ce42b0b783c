package io.aplomb.platform.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The recipients of the cluster's alerts.
 *
 * @param mail the mail addresses
 * @param webhooks the URLs
 * @param heartbeat the URL that is requested every minute while the platform serves
 */
public record Alerts(
        List<String> mail, Relay relay, List<String> webhooks, Optional<String> heartbeat) {
    /**
     * The ID of the cluster's alert that stores the heartbeat URL. It is disabled, so it gets no
     * events.
     */
    public static final String HEARTBEAT_ID = "platform-heartbeat";

    /** No recipients. */
    public static final Alerts NONE =
            new Alerts(List.of(), Relay.LOCAL, List.of(), Optional.empty());

    /**
     * The way in which mail leaves the platform.
     *
     * @param server the SMTP server as {@code HOST} or {@code HOST:PORT}; by default the local one
     * @param password a reference to a secret
     */
    public record Relay(
            Optional<String> server,
            Optional<String> from,
            Optional<String> user,
            Optional<String> password) {
        static final Relay LOCAL =
                new Relay(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /**
         * Returns the options of the mail transport, as {@code NAME=VALUE}. The ports for
         * submission need TLS (RFC 8314), and the transport itself demands it for a login.
         */
        public List<String> options() {
            List<String> options = new ArrayList<>();
            server.ifPresent(it -> options.add("server=" + it));
            server.filter(it -> it.endsWith(":465")).ifPresent(_ -> options.add("tls=yes"));
            server.filter(it -> it.endsWith(":587")).ifPresent(_ -> options.add("tls=starttls"));
            from.ifPresent(it -> options.add("from=" + it));
            user.ifPresent(it -> options.add("user=" + it));
            password.ifPresent(it -> options.add("password=" + it));
            return options;
        }
    }

    /** Returns the receiver of a lab in place of all recipients, if there are any. */
    Alerts inLab() {
        if (mail.isEmpty() && webhooks.isEmpty() && heartbeat.isEmpty()) {
            return NONE;
        }
        String receiver = "http://%s:%d/".formatted(LabPart.CLIENT, LabPart.RECEIVER_PORT);
        return new Alerts(
                List.of(),
                Relay.LOCAL,
                List.of(receiver),
                heartbeat.map(_ -> receiver + "heartbeat"));
    }
}
