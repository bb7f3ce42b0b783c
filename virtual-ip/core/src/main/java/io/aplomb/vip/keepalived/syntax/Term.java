package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.config.ConfigToken;

/**
 * Token in both forms that keepalived uses.
 *
 * @param word the text with quotes removed and backslashes preserved
 * @param decoded the text with escapes such as {@code \n} and {@code \x41} resolved, as used for
 *     scripts and regular expressions
 */
public record Term(ConfigToken word, String decoded) {}
