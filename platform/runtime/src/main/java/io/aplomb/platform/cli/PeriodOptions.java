package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/** The options {@code --since} and {@code --until}, whose values are ages or times. */
final class PeriodOptions {
    static final String SINCE = "--since";
    static final String UNTIL = "--until";

    private PeriodOptions() {}

    /** Returns the milliseconds since the epoch that an option names, if it is present. */
    static OptionalLong timeMs(Arguments command, String option, long nowMs) throws IOException {
        if (!command.has(option)) {
            return OptionalLong.empty();
        }
        String text = command.value(option, "");
        if (text.matches("[0-9]{1,4}[smhd]")) {
            return OptionalLong.of(
                    nowMs - Duration.parse((text.endsWith("d") ? "P" : "PT") + text).toMillis());
        }
        OptionalLong timeMs = JobReport.parseTime(text);
        if (timeMs.isEmpty()) {
            throw new IOException(
                    "'%s' is not valid for %s; write an age such as 10m, 2h or 7d, or a time such as %s"
                            .formatted(text, option, JobReport.time(nowMs)));
        }
        return timeMs;
    }

    static void requireOrder(long sinceMs, long untilMs) throws IOException {
        if (sinceMs >= untilMs) {
            throw new IOException(
                    "the period would begin at %s and end at %s; correct --since or --until"
                            .formatted(JobReport.time(sinceMs), JobReport.time(untilMs)));
        }
    }
}
