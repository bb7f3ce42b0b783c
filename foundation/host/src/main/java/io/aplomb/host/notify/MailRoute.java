package io.aplomb.host.notify;

import org.jspecify.annotations.Nullable;

/**
 * SMTP server settings and sender identity. @param user the login name, or null for no
 * authentication @param password the user's password @param from the sender's address @param helo
 * the HELO name, or null for this machine's name @param timeoutMs timeout for connecting and for
 * each reply
 */
public record MailRoute(
        String host,
        int port,
        Encryption encryption,
        @Nullable String user,
        @Nullable String password,
        String from,
        @Nullable String helo,
        long timeoutMs) {

    /** Encryption of the SMTP connection. */
    public enum Encryption {
        /** No encryption. */
        NONE,
        /** Mandatory upgrade to TLS after a clear-text greeting (RFC 3207). */
        STARTTLS,
        /** Implicit TLS (RFC 8314). */
        TLS
    }
}
