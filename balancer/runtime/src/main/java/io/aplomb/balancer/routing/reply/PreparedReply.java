package io.aplomb.balancer.routing.reply;

/**
 * Encoded, locally generated response.
 *
 * @param bytes the head and body, or empty to close silently; must not be modified
 * @param status the status to log, or -1 if nothing is sent
 * @param close whether the client connection closes afterwards
 */
public record PreparedReply(byte[] bytes, int status, boolean close) {

    private static final byte[] EMPTY = {};

    /** Closes the connection without sending anything. */
    public static final PreparedReply SILENT_CLOSE = new PreparedReply(EMPTY, -1, true);

    /** Returns the size of the head, including the empty line. */
    public int headBytes() {
        for (int i = 2; i < bytes.length; i++) {
            if (bytes[i] == '\n' && bytes[i - 1] == '\r' && bytes[i - 2] == '\n') {
                return i + 1;
            }
        }
        return bytes.length;
    }

    /**
     * Returns this reply with the status of its cause for the log, unless a rule has changed its
     * status.
     */
    PreparedReply loggedAs(int ownStatus, int logged) {
        return status == ownStatus ? new PreparedReply(bytes, logged, close) : this;
    }
}
