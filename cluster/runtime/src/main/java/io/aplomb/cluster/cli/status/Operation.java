package io.aplomb.cluster.cli.status;

import io.aplomb.api.notify.ExitCodes;
import io.aplomb.cluster.model.Element;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Formats one entry of an operation history. */
record Operation(Element entry) {
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    /** The OCF exit codes from "invalid parameter" to "not configured". */
    private static final Set<Integer> HARD_EXIT_CODES = Set.of(2, 3, 4, 5, 6);

    /** The execution statuses "not supported", "hard error", "fatal error" and "not installed". */
    private static final Set<Integer> HARD_STATUSES = Set.of(3, 5, 6, 7);

    int number(String attribute) {
        return (int) longNumber(attribute);
    }

    private long longNumber(String attribute) {
        try {
            return Long.parseLong(entry.attribute(attribute, "0"));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    long intervalMs() {
        return longNumber("interval");
    }

    /** Returns the exit code. A pending operation has none, which Pacemaker shows as 0. */
    private int exitCode() {
        return Math.max(0, number("rc-code"));
    }

    /** Returns the task name, which is {@code probe} for a non-recurring monitor. */
    String task() {
        String task = entry.attribute("operation", "");
        return task.equals("monitor") && intervalMs() == 0 ? "probe" : task;
    }

    private boolean isTimed() {
        return longNumber("last-rc-change") > 0;
    }

    /** Returns a history line such as {@code (6) monitor: interval="30000ms"}. */
    String line(boolean timing) {
        StringBuilder line = new StringBuilder();
        line.append('(').append(number("call-id")).append(") ").append(task());
        String separator = ": ";
        if (intervalMs() > 0) {
            line.append(separator).append("interval=\"").append(intervalMs()).append("ms\"");
            separator = " ";
        }
        if (timing) {
            if (isTimed()) {
                line.append(separator)
                        .append("last-rc-change=\"")
                        .append(PacemakerFormats.time(longNumber("last-rc-change")))
                        .append('"');
                separator = " ";
            }
            for (String measured : List.of("exec-time", "queue-time")) {
                if (entry.attribute(measured) != null) {
                    line.append(separator).append(measured).append("=\"").append(number(measured));
                    line.append("ms\"");
                    separator = " ";
                }
            }
            int rc = exitCode();
            line.append(separator)
                    .append("rc=")
                    .append(rc)
                    .append(" (")
                    .append(ExitCodes.describe(rc))
                    .append(')');
        }
        return line.toString();
    }

    /** Returns whether it has failed in a way that a retry on the same node cannot correct. */
    boolean isHardError() {
        return number("op-status") == 0
                ? HARD_EXIT_CODES.contains(number("rc-code"))
                : HARD_STATUSES.contains(number("op-status"));
    }

    /** Returns a short description of a failure. */
    String failure(String resource, String node) {
        StringBuilder text = new StringBuilder(resource).append(' ');
        if (intervalMs() > 0) {
            text.append(PacemakerFormats.duration(intervalMs())).append("-interval ");
        }
        text.append(task()).append(" on ").append(node);
        String reason = entry.attribute("exit-reason", "");
        if (number("op-status") == 0) {
            text.append(" returned '").append(ExitCodes.describe(number("rc-code"))).append('\'');
            text.append(reason.isEmpty() ? "" : " (" + reason + ')');
        } else {
            text.append(" could not be executed (")
                    .append(PacemakerFormats.status(number("op-status")));
            text.append(reason.isEmpty() ? "" : ": " + reason).append(')');
        }
        if (isTimed()) {
            text.append(" at ").append(PacemakerFormats.time(longNumber("last-rc-change")));
        }
        if (longNumber("exec-time") > 0) {
            text.append(" after ").append(PacemakerFormats.duration(longNumber("exec-time")));
        }
        return text.toString();
    }

    /** Returns a detailed description of a failure. */
    String detailedFailure(String node) {
        StringBuilder text =
                new StringBuilder(
                        "%s on %s '%s' (%d): call=%d, status='%s'"
                                .formatted(
                                        entry.attribute("operation_key", entry.id()),
                                        node,
                                        ExitCodes.describe(number("rc-code")),
                                        number("rc-code"),
                                        number("call-id"),
                                        PacemakerFormats.status(number("op-status"))));
        String reason = entry.attribute("exit-reason", "");
        if (!reason.isEmpty()) {
            text.append(", exitreason='").append(reason).append('\'');
        }
        if (isTimed()) {
            text.append(", last-rc-change='")
                    .append(PacemakerFormats.time(longNumber("last-rc-change")))
                    .append("', queued=%dms, exec=%dms".formatted(queued(), executed()));
        }
        return text.toString();
    }

    private int queued() {
        return number("queue-time");
    }

    private int executed() {
        return number("exec-time");
    }

    Element failureElement(String node) {
        String reason = entry.attribute("exit-reason", "");
        Element element =
                Element.of("failure", Map.of())
                        .with(
                                entry.attribute("operation_key") == null ? "id" : "op_key",
                                entry.attribute("operation_key", entry.id()))
                        .with("node", node)
                        .with("exitstatus", ExitCodes.describe(number("rc-code")))
                        .with("exitreason", reason.isEmpty() ? "none" : reason)
                        .with("exitcode", Integer.toString(number("rc-code")))
                        .with("call", Integer.toString(number("call-id")))
                        .with("status", PacemakerFormats.status(number("op-status")));
        return isTimed()
                ? element.with(
                                "last-rc-change",
                                UTC.format(Instant.ofEpochSecond(longNumber("last-rc-change"))))
                        .with("queued", Integer.toString(queued()))
                        .with("exec", Integer.toString(executed()))
                        .with("interval", Long.toString(intervalMs()))
                        .with("task", entry.attribute("operation", ""))
                : element;
    }

    Element historyElement() {
        Element element =
                Element.of("operation_history", Map.of())
                        .with("call", Integer.toString(number("call-id")))
                        .with("task", task())
                        .with("rc", Integer.toString(exitCode()))
                        .with("rc_text", ExitCodes.describe(exitCode()));
        if (intervalMs() > 0) {
            element = element.with("interval", intervalMs() + "ms");
        }
        if (isTimed()) {
            element =
                    element.with(
                            "last-rc-change", PacemakerFormats.time(longNumber("last-rc-change")));
        }
        for (String measured : List.of("exec-time", "queue-time")) {
            if (entry.attribute(measured) != null) {
                element = element.with(measured, number(measured) + "ms");
            }
        }
        return element;
    }
}
