package io.aplomb.host.notify;

/**
 * Subject and body of a notification e-mail. @param subject one line, to which the {@code Mailer}
 * prepends the machine's name @param text the body, enclosed in arrows as in keepalived
 */
public record MailMessage(String subject, String text) {}
