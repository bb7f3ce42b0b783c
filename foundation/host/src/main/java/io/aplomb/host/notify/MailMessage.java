package io.aplomb.host.notify;

import java.util.Map;

/**
 * Content of an email. Immutable.
 *
 * @param headers additional header fields
 */
public record MailMessage(String subject, String text, Map<String, String> headers) {

    /** Copies the header fields. */
    public MailMessage {
        headers = Map.copyOf(headers);
    }

    /** Creates a message without additional header fields. */
    public MailMessage(String subject, String text) {
        this(subject, text, Map.of());
    }
}
