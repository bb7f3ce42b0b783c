package io.aplomb.platform.node;

import java.util.regex.Pattern;

/**
 * One line of an application's logs.
 *
 * @param timeUs microseconds since the epoch, by the clock of its machine
 * @param source such as {@code server-8080}, {@code job-cleanup} or {@code access}
 */
public record LogLine(long timeUs, String source, String text) {
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    /**
     * Returns the text without the control characters, with which an application could command
     * root's terminal.
     */
    public String printable() {
        return CONTROL.matcher(COLOR.matcher(text).replaceAll("")).replaceAll(" ").stripTrailing();
    }
}
