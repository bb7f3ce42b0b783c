package io.aplomb.balancer.routing.peers;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The three lines with which who connects begins (peers-v2.0.txt, "Hello Message").
 *
 * @param minorVersion of version 2
 * @param to the name of who is called
 * @param from the name of who calls
 * @param process the caller's pid
 */
record Greeting(int minorVersion, String to, String from, long process) {

    /** Lines it has. */
    static final int LINES = 3;

    /** The latest version, with updates that say how long an entry has left. */
    static final int MINOR_VERSION = 1;

    private static final Pattern VERSION = Pattern.compile("HAProxyS 2\\.[01]");
    private static final Pattern CALLER = Pattern.compile("\\S+ [0-9]{1,18}( [0-9]+)?");

    /** What is answered to a greeting (peers-v2.0.txt, "Status Message"). */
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
        private final String word;

        Status(int code, String word) {
            this.code = code;
            this.word = word;
        }

        /** The word of {@code show peers}. */
        String word() {
            return word;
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

    /** What is wrong with the lines that have come so far, or null. */
    static @Nullable Status complaint(List<String> lines) {
        String first = lines.getFirst();
        if (!first.startsWith("HAProxyS ")) {
            return Status.BAD_PROTOCOL;
        }
        if (!VERSION.matcher(first).matches()) {
            return Status.BAD_VERSION;
        }
        boolean whole = lines.size() < LINES || CALLER.matcher(lines.getLast()).matches();
        return whole ? null : Status.BAD_PROTOCOL;
    }

    /** The greeting of three lines without a complaint. */
    static Greeting of(List<String> lines) {
        String version = lines.getFirst();
        String[] caller = lines.getLast().split(" ", -1);
        int minor = version.charAt(version.length() - 1) - '0';
        return new Greeting(minor, lines.get(1), caller[0], Long.parseLong(caller[1]));
    }
}
