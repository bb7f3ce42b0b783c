package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.host.notify.MailRoute;
import io.aplomb.host.notify.MailRoute.Encryption;
import io.aplomb.host.notify.SmtpSender;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Alert channel {@code aplomb:mail}. The recipient is a comma-separated list of email addresses.
 */
final class MailAlertChannel implements AlertChannel {
    private static final int RETRIES = 3;
    private static final int SMTP = 25;
    private static final int SUBMISSION = 587;
    private static final int SMTPS = 465;

    @Override
    public int retries() {
        return RETRIES;
    }

    @Override
    public void deliver(Recipient recipient, AlertMessage message, AlertSender sender)
            throws UndeliveredException {
        List<String> to =
                List.of(recipient.value().split(",")).stream()
                        .map(String::strip)
                        .filter(address -> !address.isEmpty())
                        .toList();
        if (to.isEmpty()) {
            throw new UndeliveredException("an alert by mail needs a recipient", true);
        }
        String subject = "[%s] %s".formatted(sender.cluster(), sender.subject(recipient, message));
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-Aplomb-Status", message.status().label());
        if (message.incident() > 0) {
            String incident = sender.clusterId() + '-' + message.incident();
            headers.put("X-Aplomb-Incident", incident);
            // Mail clients use this header to group the messages of an incident into one thread
            // (RFC 5322, 3.6.4).
            headers.put("References", "<incident-" + incident + "@aplomb.invalid>");
        }
        try {
            SmtpSender.send(
                    route(recipient, sender),
                    to,
                    new SmtpSender.Content(subject, sender.text(recipient, message), headers),
                    TrustFile.of(recipient).map(SSLContext::getSocketFactory).orElse(null));
        } catch (AuthenticationFailedException refused) {
            throw new UndeliveredException(SmtpSender.reason(refused), true);
        } catch (SendFailedException refused) {
            throw new UndeliveredException(SmtpSender.reason(refused), false);
        } catch (MessagingException failure) {
            throw new UndeliveredException(SmtpSender.reason(failure), false);
        }
    }

    static MailRoute route(Recipient recipient, AlertSender sender) throws UndeliveredException {
        Optional<String> user = recipient.option("user");
        Encryption encryption =
                switch (recipient.option("tls").orElse(user.isPresent() ? "starttls" : "no")) {
                    case "no" -> Encryption.NONE;
                    case "starttls" -> Encryption.STARTTLS;
                    case "yes" -> Encryption.TLS;
                    default ->
                            throw new UndeliveredException("tls must be no, starttls or yes", true);
                };
        int defaultPort =
                switch (encryption) {
                    case NONE -> SMTP;
                    case STARTTLS -> SUBMISSION;
                    case TLS -> SMTPS;
                };
        HostPort server =
                HostPort.parse(
                        recipient.option("server").orElse("localhost"),
                        RecipientOptions.number(recipient, "port", defaultPort));
        return new MailRoute(
                server.host(),
                server.port(),
                encryption,
                user.orElse(null),
                RecipientOptions.secret(recipient, "password-file").orElse(null),
                recipient.option("from").orElse("aplomb@" + sender.node()),
                recipient.option("helo").orElse(null),
                recipient.timeoutMs());
    }
}
