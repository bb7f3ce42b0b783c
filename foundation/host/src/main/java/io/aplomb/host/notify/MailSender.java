package io.aplomb.host.notify;

import io.aplomb.api.notify.Notification;
import io.aplomb.host.process.LocalHost;
import jakarta.mail.Authenticator;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blocking SMTP client (RFC 5321) that uses one connection per message. Thread-safe. */
public final class MailSender {

    private static final Logger LOG = LoggerFactory.getLogger(MailSender.class);
    private static final String SOFTWARE = "Aplomb";
    private static final int SMTP_PORT = 25;
    private static final int SUBMISSION_PORT = 587;
    private static final int SMTPS_PORT = 465;

    /** The lowest code of a permanent negative reply (RFC 5321 section 4.2.1). */
    private static final int FIRST_REFUSAL = 500;

    /** RFC 5322 section 3.3. */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ENGLISH);

    private MailSender() {}

    /**
     * Sends a message that the caller has formatted, and waits until the server accepts it.
     * Rejected recipients are only logged if at least one is accepted.
     *
     * @param destination supplies the options and the timeout; its address is not used
     * @param node the machine name in the default sender address
     * @throws UndeliveredException if the message is accepted for no recipient; only invalid
     *     options are a permanent failure
     */
    public static void send(
            Destination destination, List<String> recipients, String node, MailMessage message)
            throws UndeliveredException {
        transmit(destination, recipients, node, message, false);
    }

    /** Sends a notification. A reply from 500 is a permanent failure. */
    static void send(Destination destination, Notification notification)
            throws UndeliveredException {
        List<String> recipients =
                Stream.of(destination.address().split(","))
                        .map(String::strip)
                        .filter(address -> !address.isEmpty())
                        .toList();
        if (recipients.isEmpty()) {
            throw new UndeliveredException("an alert by mail needs a recipient", true);
        }
        transmit(destination, recipients, notification.origin().node(), format(notification), true);
    }

    private static MailMessage format(Notification notification) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-Aplomb-Status", notification.status().label());
        if (notification.incident() > 0) {
            String incident = notification.origin().systemId() + '-' + notification.incident();
            headers.put("X-Aplomb-Incident", incident);
            // Mail clients use this header to group the messages of an incident into one thread
            // (RFC 5322, 3.6.4).
            headers.put("References", "<incident-" + incident + "@aplomb.invalid>");
        }
        return new MailMessage(notification.title(), notification.text(), headers);
    }

    private static void transmit(
            Destination destination,
            List<String> recipients,
            String node,
            MailMessage content,
            boolean refusalIsFinal)
            throws UndeliveredException {
        Session session = session(destination);
        String from = destination.option("from").orElse("aplomb@" + node);
        // The protocol selects the session's properties, such as mail.smtp.host.
        SMTPTransport transport =
                new SMTPTransport(session, new URLName("smtp", null, -1, null, null, null));
        try {
            MimeMessage message = compose(session, from, recipients, content);
            transport.connect();
            transport.sendMessage(message, message.getAllRecipients());
        } catch (MessagingException failure) {
            if (!(failure instanceof SendFailedException partial)
                    || partial.getValidSentAddresses() == null
                    || partial.getValidSentAddresses().length == 0) {
                boolean refused =
                        failure instanceof AddressException
                                || transport.getLastReturnCode() >= FIRST_REFUSAL;
                throw new UndeliveredException(reason(failure), refused && refusalIsFinal);
            }
            LOG.warn(
                    "e-mail via {}: some recipients were rejected: {}",
                    session.getProperty("mail.smtp.host"),
                    failure.getMessage());
        } finally {
            close(transport);
        }
    }

    private static void close(SMTPTransport transport) {
        try {
            transport.close();
        } catch (MessagingException failure) {
            LOG.debug("the mail server has not confirmed the end of the session", failure);
        }
    }

    private static MimeMessage compose(
            Session session, String from, List<String> recipients, MailMessage content)
            throws MessagingException {
        MimeMessage message = new MimeMessage(session);
        message.setFrom(new InternetAddress(from));
        for (String recipient : recipients) {
            message.addRecipient(Message.RecipientType.TO, new InternetAddress(recipient));
        }
        String charset = StandardCharsets.UTF_8.name();
        message.setSubject(content.subject(), charset);
        message.setHeader("Date", DATE.format(OffsetDateTime.now(ZoneId.systemDefault())));
        message.setHeader("X-Mailer", SOFTWARE);
        for (Map.Entry<String, String> header : content.headers().entrySet()) {
            message.setHeader(header.getKey(), header.getValue());
        }
        message.setText(content.text(), charset);
        message.saveChanges();
        return message;
    }

    /** Returns the message of the root cause of a delivery failure. */
    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text = String.valueOf(cause.getMessage()).strip();
        return cause instanceof UnknownHostException
                ? "the name %s is unknown".formatted(text)
                : text;
    }

    private static Session session(Destination destination) throws UndeliveredException {
        Optional<String> user = destination.option("user");
        String tls = destination.option("tls").orElse(user.isPresent() ? "starttls" : "no");
        if (user.isPresent() && tls.equals("no")) {
            throw new UndeliveredException("a login needs TLS; remove tls=no", true);
        }
        Properties properties = new Properties();
        int defaultPort =
                switch (tls) {
                    case "no" -> SMTP_PORT;
                    case "starttls" -> {
                        // Mandatory upgrade after a clear-text greeting (RFC 3207).
                        properties.put("mail.smtp.starttls.enable", "true");
                        properties.put("mail.smtp.starttls.required", "true");
                        yield SUBMISSION_PORT;
                    }
                    case "yes" -> {
                        // Implicit TLS (RFC 8314).
                        properties.put("mail.smtp.ssl.enable", "true");
                        yield SMTPS_PORT;
                    }
                    default ->
                            throw new UndeliveredException("tls must be no, starttls or yes", true);
                };
        HostPort server =
                HostPort.parse(
                        destination.option("server").orElse("localhost"),
                        destination.number("port", defaultPort));
        String password =
                destination
                        .secret("password-file")
                        .or(() -> destination.option("password"))
                        .orElse("");
        String timeout = Long.toString(Math.max(1, destination.timeoutMs()));
        properties.put("mail.transport.protocol", "smtp");
        properties.put("mail.smtp.host", server.host());
        properties.put("mail.smtp.port", Integer.toString(server.port()));
        properties.put(
                "mail.smtp.localhost", destination.option("helo").orElseGet(LocalHost::name));
        properties.put("mail.smtp.connectiontimeout", timeout);
        properties.put("mail.smtp.timeout", timeout);
        properties.put("mail.smtp.writetimeout", timeout);
        // One rejected recipient must not prevent delivery to the others.
        properties.put("mail.smtp.sendpartial", "true");
        if (!tls.equals("no")) {
            Optional<SSLContext> own = TrustFile.of(destination);
            SSLContext trust = own.isPresent() ? own.get() : TrustFile.ofMachine();
            properties.put("mail.smtp.ssl.socketFactory", trust.getSocketFactory());
            properties.put("mail.smtp.ssl.checkserveridentity", "true");
            // A failed handshake would otherwise be repeated with the JVM's default factory.
            properties.put("mail.smtp.socketFactory.fallback", "false");
        }
        if (user.isEmpty()) {
            return Session.getInstance(properties);
        }
        properties.put("mail.smtp.auth", "true");
        PasswordAuthentication login = new PasswordAuthentication(user.get(), password);
        return Session.getInstance(
                properties,
                new Authenticator() {
                    @Override
                    protected PasswordAuthentication getPasswordAuthentication() {
                        return login;
                    }
                });
    }
}
