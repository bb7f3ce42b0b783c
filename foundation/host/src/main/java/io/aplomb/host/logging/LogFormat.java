package io.aplomb.host.logging;

import io.aplomb.base.command.UsageException;
import java.util.List;

/** The format of Aplomb's own log lines. */
public enum LogFormat {
    /** Readable text, coloured on a terminal. */
    HUMAN,
    /** One JSON object per line (RFC 8259), for log collectors. */
    JSON;

    /** The option that selects it. */
    public static final String OPTION = "--log-format";

    /** Returns the format that a value of the {@link #OPTION} names. */
    public static LogFormat named(String name) throws UsageException {
        for (LogFormat format : values()) {
            if (format.name().equalsIgnoreCase(name)) {
                return format;
            }
        }
        throw new UsageException(
                "%s takes human or json, not '%s'".formatted(OPTION, name), List.of());
    }
}
