package io.aplomb.balancer.upstream.health;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parsed agent reply: tokens separated by spaces, tabs or commas, in any order. The last token of
 * each kind wins (manual 5.2, "agent-check").
 *
 * @param health "up", "down", "stopped" or "fail", in its original case
 * @param admin "ready", "drain" or "maint", in lower case
 * @param weight a percentage
 * @param maxConn the value after "maxconn:"
 * @param error the first unrecognized token
 * @param description the text after '#', or empty
 */
record AgentLine(
        @Nullable String health,
        @Nullable String admin,
        @Nullable String weight,
        @Nullable String maxConn,
        @Nullable String error,
        String description) {

    private static final String MAX_CONN = "maxconn:";

    /** Parses a line without its terminator. */
    static AgentLine parse(String line) {
        String health = null;
        String admin = null;
        String weight = null;
        String maxConn = null;
        String error = null;
        int at = 0;
        while (at < line.length()) {
            char first = line.charAt(at);
            if (first == '#') {
                break;
            }
            if (isSeparator(first)) {
                at++;
                continue;
            }
            int end = endOfToken(line, at);
            String token = line.substring(at, end);
            at = end;
            String lower = token.toLowerCase(Locale.ROOT);
            switch (lower) {
                case "up", "down", "stopped", "fail" -> health = token;
                case "ready", "drain", "maint" -> admin = lower;
                default -> {
                    if (first >= '0' && first <= '9' && token.indexOf('%') > 0) {
                        weight = token;
                    } else if (lower.startsWith(MAX_CONN)) {
                        maxConn = token.substring(MAX_CONN.length());
                    } else if (error == null) {
                        error = token;
                    }
                }
            }
        }
        return new AgentLine(health, admin, weight, maxConn, error, description(line, at));
    }

    private static boolean isSeparator(char c) {
        return c == ' ' || c == '\t' || c == ',';
    }

    private static int endOfToken(String line, int start) {
        int end = start;
        while (end < line.length() && !isSeparator(line.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Returns the text after '#' and any following whitespace. */
    private static String description(String line, int hashIndex) {
        int start = hashIndex + 1;
        while (start < line.length() && (line.charAt(start) == ' ' || line.charAt(start) == '\t')) {
            start++;
        }
        return start < line.length() ? line.substring(start) : "";
    }

    boolean reportsUp() {
        return "up".equalsIgnoreCase(health);
    }

    /**
     * Returns the check result shown in the statistics.
     *
     * @param warning the reason why a weight or limit was rejected, or null
     */
    CheckResult result(@Nullable String warning, long durationMs) {
        String problem = error == null ? warning : error;
        if (health == null) {
            String message = "";
            if (problem != null) {
                message =
                        (error == null ? "agent warns : " : "agent reports an error : ") + problem;
            }
            return new CheckResult(CheckStatus.CHECKED, 0, durationMs, message);
        }
        // The reason for being down takes priority; otherwise report any error in the line.
        boolean useDescription = !description.isEmpty() && !(reportsUp() && problem != null);
        String reason = useDescription || problem == null ? description : problem;
        return new CheckResult(
                reportsUp() ? CheckStatus.L7_OK : CheckStatus.L7_STATUS,
                0,
                durationMs,
                "via agent : " + health + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }
}
