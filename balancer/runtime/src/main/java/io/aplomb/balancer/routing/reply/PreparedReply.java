package io.aplomb.balancer.routing.reply;

/**
 * An answer ready for the wire.
 *
 * @param bytes head and body; empty to close silently. To be read only
 * @param status for the log, -1 when nothing is sent
 * @param close whether the client's connection ends after it
 */
public record PreparedReply(byte[] bytes, int status, boolean close) {

    private static final byte[] NOTHING = {};

    /** Nothing is said and the connection ends. */
    public static final PreparedReply SILENCE = new PreparedReply(NOTHING, -1, true);

    /** The size of its head, with the empty line. */
    public int headBytes() {
        for (int i = 2; i < bytes.length; i++) {
            if (bytes[i] == '\n' && bytes[i - 1] == '\r' && bytes[i - 2] == '\n') {
                return i + 1;
            }
        }
        return bytes.length;
    }

    /** The same with the status of its cause for the log, unless a rule has changed its own. */
    PreparedReply loggedAs(int ownStatus, int logged) {
        return status == ownStatus ? new PreparedReply(bytes, logged, close) : this;
    }
}
