package io.aplomb.balancer.model;

import java.util.List;

/**
 * Who is told by mail when servers change (manual 4.2 "email-alert", 3.6 "mailers").
 *
 * @param mailers each is given every message
 * @param timeoutMs for one message to one mailer, its connection included
 * @param level syslog severity, 0 to 7: what is graver or as grave is mailed
 * @param hostName this machine as it presents itself to mailers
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
