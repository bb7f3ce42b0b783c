package io.aplomb.vip.mail;

import io.aplomb.host.notify.MailMessage;
import io.aplomb.host.notify.MailRoute;
import io.aplomb.host.notify.SmtpSender;
import io.aplomb.vip.model.GlobalDefinitions.Mail;
import jakarta.mail.MessagingException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Sender for the SMTP server and recipients of one configuration. Not thread-safe. */
final class Outbox {

    private final String machine;
    private final List<String> recipients;
    private final MailRoute route;

    /**
     * Creates the outbox without resolving or connecting. @param machine the name that prefixes
     * each subject
     */
    Outbox(String server, Mail mail, String machine) {
        this.machine = machine;
        this.recipients = mail.recipients();
        this.route =
                new MailRoute(
                        server,
                        mail.serverPort(),
                        MailRoute.Encryption.NONE,
                        null,
                        null,
                        mail.from() == null ? "keepalived@" + SmtpSender.hostName() : mail.from(),
                        mail.heloName(),
                        TimeUnit.NANOSECONDS.toMillis(mail.connectTimeoutNs()));
    }

    String server() {
        return route.host();
    }

    /**
     * Sends a message and waits until the server accepts it. @throws MessagingException if it is
     * accepted for no recipient
     */
    void send(MailMessage message) throws MessagingException {
        SmtpSender.send(
                route,
                recipients,
                new SmtpSender.Content(
                        "[%s] %s".formatted(machine, message.subject()),
                        message.text() + "\r\n",
                        Map.of()));
    }
}
