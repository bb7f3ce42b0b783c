package io.aplomb.balancer.routing.peers;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The three-line hello message that the connecting peer sends (peers-v2.0.txt, "Hello Message").
 *
 * @param minorVersion the minor version of protocol version 2
 * @param to the receiver's name
 * @param from the sender's name
 * @param process the sender's process id
 */
record HelloMessage(int minorVersion, String to, String from, long process) {

    /** Number of lines in the message. */
    static final int LINES = 3;

    /** The latest version, in which updates can carry an entry's remaining lifetime. */
    static final int MINOR_VERSION = 1;

    private static final Pattern VERSION = Pattern.compile("HAProxyS 2\\.[01]");
    private static final Pattern SENDER_LINE = Pattern.compile("\\S+ [0-9]{1,18}( [0-9]+)?");

    /** Response to a hello message (peers-v2.0.txt, "Status Message"). */
    enum Status {
        CONNECTING(100, "CONN"),
        CONNECTED(110, "HSHK"),
        SUCCESS(200, "ESTA"),
        TRY_AGAIN(300, "RETR"),
        BAD_PROTOCOL(501, "PROT"),
        BAD_VERSION(502, "VERS"),
        WRONG_HOST(503, "NAME"),
        UNKNOWN_PEER(504, "UNKN");

        private final int code;
        private final String label;

        Status(int code, String label) {
            this.code = code;
            this.label = label;
        }

        /** Returns the abbreviation used in {@code show peers}. */
        String label() {
            return label;
        }

        String line() {
            return code + "\n";
        }

        static @Nullable Status ofLine(String line) {
            for (Status status : values()) {
                if (line.strip().equals(Integer.toString(status.code))) {
                    return status;
                }
            }
            return null;
        }
    }

    String text() {
        return "HAProxyS 2." + minorVersion + "\n" + to + "\n" + from + " " + process + " 1\n";
    }

    /** Validates the lines received so far. Returns the error status, or null if they are valid. */
    static @Nullable Status validate(List<String> lines) {
        String first = lines.getFirst();
        if (!first.startsWith("HAProxyS ")) {
            return Status.BAD_PROTOCOL;
        }
        if (!VERSION.matcher(first).matches()) {
            return Status.BAD_VERSION;
        }
        boolean valid = lines.size() < LINES || SENDER_LINE.matcher(lines.getLast()).matches();
        return valid ? null : Status.BAD_PROTOCOL;
    }

    /** Parses three validated lines. */
    static HelloMessage of(List<String> lines) {
        String version = lines.getFirst();
        String[] sender = lines.getLast().split(" ", -1);
        int minor = version.charAt(version.length() - 1) - '0';
        return new HelloMessage(minor, lines.get(1), sender[0], Long.parseLong(sender[1]));
    }
}
