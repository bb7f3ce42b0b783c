package io.aplomb.balancer.admin;

/**
 * Conversion between session numbers and displayed ids. HAProxy shows pointers, which are never 0,
 * so an id is the session number plus one.
 */
final class SessionIds {

    private static final int HEXADECIMAL = 16;

    private SessionIds() {}

    static String text(long number) {
        return "0x" + Long.toHexString(number + 1);
    }

    /** Returns the session number, or -1 if the text is not a valid id. */
    static long parse(String text) {
        try {
            long id =
                    text.startsWith("0x")
                            ? Long.parseLong(text, 2, text.length(), HEXADECIMAL)
                            : Long.parseLong(text);
            return Math.max(id, 0) - 1;
        } catch (NumberFormatException notAnId) {
            return -1;
        }
    }
}
