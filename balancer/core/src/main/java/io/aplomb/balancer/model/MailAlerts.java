package io.aplomb.balancer.model;

import java.util.List;

/**
 * Email alerts about server state changes (manual 4.2 "email-alert", 3.6 "mailers").
 *
 * @param mailers the SMTP servers, each of which receives every message
 * @param timeoutMs the time allowed to deliver one message to one mailer, including connecting
 * @param level the least severe syslog level that is mailed, 0 to 7
 * @param hostName the host name presented to mailers
 */
public record MailAlerts(
        List<Mailer> mailers,
        long timeoutMs,
        int level,
        String sender,
        String recipient,
        String hostName) {

    public MailAlerts {
        mailers = List.copyOf(mailers);
    }

    /** An SMTP server. */
    public record Mailer(String name, EndpointSpec endpoint) {}
}
