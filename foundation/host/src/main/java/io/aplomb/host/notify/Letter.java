package io.aplomb.host.notify;


/**
 * What an e-mail says.
 *
 * @param subject one line, without the name of the machine, which the {@code Mailer} puts before it
 * @param text as keepalived writes it, between arrows
 */
public record Letter(String subject, String text) {}
