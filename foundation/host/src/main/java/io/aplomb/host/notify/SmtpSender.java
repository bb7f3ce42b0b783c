package io.aplomb.host.notify;

import jakarta.mail.Authenticator;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blocking SMTP client (RFC 5321) that uses one connection per message. Thread-safe. */
public final class SmtpSender {

    private static final Logger LOG = LoggerFactory.getLogger(SmtpSender.class);
    private static final String SOFTWARE = "Aplomb";

    /** RFC 5322 section 3.3. */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ENGLISH);

    private SmtpSender() {}

    /** Content of a message. @param headers additional header fields */
    public record Content(String subject, String text, Map<String, String> headers) {
        public Content {
            headers = Map.copyOf(headers);
        }
    }

    /**
     * Sends a message and waits until the server accepts it. Rejected recipients are only logged if
     * at least one is accepted. @throws MessagingException if it is accepted for no recipient
     */
    public static void send(MailRoute route, List<String> recipients, Content content)
            throws MessagingException {
        send(route, recipients, content, null);
    }

    /**
     * Sends a message with custom TLS trust. @param sockets factory for TLS connections, which
     * verifies the server's certificate, or null for the JVM's default trust @throws
     * MessagingException if it is accepted for no recipient
     */
    public static void send(
            MailRoute route,
            List<String> recipients,
            Content content,
            @Nullable SSLSocketFactory sockets)
            throws MessagingException {
        MimeMessage message = new MimeMessage(session(route, sockets));
        message.setFrom(new InternetAddress(route.from()));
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
        try {
            Transport.send(message);
        } catch (SendFailedException partial) {
            if (partial.getValidSentAddresses() == null
                    || partial.getValidSentAddresses().length == 0) {
                throw partial;
            }
            LOG.warn(
                    "e-mail via {}: some recipients were rejected: {}",
                    route.host(),
                    partial.getMessage());
        }
    }

    /** Returns the message of the root cause of a delivery failure. */
    public static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage()).strip();
    }

    /** Returns this machine's host name. */
    public static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    private static Session session(MailRoute route, @Nullable SSLSocketFactory sockets) {
        String timeout = Long.toString(Math.max(1, route.timeoutMs()));
        Properties properties = new Properties();
        properties.put("mail.transport.protocol", "smtp");
        properties.put("mail.smtp.host", route.host());
        properties.put("mail.smtp.port", Integer.toString(route.port()));
        properties.put("mail.smtp.localhost", route.helo() == null ? hostName() : route.helo());
        properties.put("mail.smtp.connectiontimeout", timeout);
        properties.put("mail.smtp.timeout", timeout);
        properties.put("mail.smtp.writetimeout", timeout);
        // One rejected recipient must not prevent delivery to the others.
        properties.put("mail.smtp.sendpartial", "true");
        switch (route.encryption()) {
            case NONE -> {
                // No properties are needed.
            }
            case STARTTLS -> {
                properties.put("mail.smtp.starttls.enable", "true");
                properties.put("mail.smtp.starttls.required", "true");
            }
            case TLS -> properties.put("mail.smtp.ssl.enable", "true");
        }
        if (sockets != null) {
            properties.put("mail.smtp.ssl.socketFactory", sockets);
        }
        String user = route.user();
        if (user == null) {
            return Session.getInstance(properties);
        }
        properties.put("mail.smtp.auth", "true");
        PasswordAuthentication login =
                new PasswordAuthentication(user, route.password() == null ? "" : route.password());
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
