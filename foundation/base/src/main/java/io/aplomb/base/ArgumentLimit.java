package io.aplomb.base;

import java.nio.charset.StandardCharsets;

/** The limit of Linux on one argument or variable of a program (MAX_ARG_STRLEN in execve(2)). */
public final class ArgumentLimit {
    /**
     * The limit with pages of 4 KiB, less the room for a prefix that an agent adds to a variable.
     */
    public static final int MAX_BYTES = (128 << 10) - 64;

    private ArgumentLimit() {}

    /** Returns whether a program can get an argument, or a variable as {@code NAME=VALUE}. */
    public static boolean admits(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }
}
