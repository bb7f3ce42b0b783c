package io.aplomb.cluster.alert;

import io.aplomb.api.notify.AlertTransports;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An alert recipient and its delivery settings. Immutable.
 *
 * @param key its key in the replicated state: the ids of the alert and the recipient
 * @param path the path of a script, or {@code aplomb:} followed by a built-in transport
 * @param value the destination, as the transport interprets it; empty for an alert without
 *     recipients
 * @param options the instance attributes; the recipient's override the alert's
 * @param timeoutMs the timeout of one delivery attempt
 * @param timestampFormat a strftime(3) format, with {@code %06N} for microseconds
 * @param byCause whether events are grouped by root cause instead of sent one by one
 */
public record Recipient(
        String key,
        String path,
        String value,
        Map<String, String> options,
        AlertFilter selection,
        long timeoutMs,
        String timestampFormat,
        boolean byCause) {

    /** Copies the options. */
    public Recipient {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Returns the name of the built-in transport, or empty for a script. */
    public Optional<String> transport() {
        return AlertTransports.of(path);
    }

    /**
     * Returns its name for messages. Of a URL, that is only the host, because the rest is private.
     */
    public String label() {
        return value.isEmpty()
                ? path
                : value.replaceFirst("(?s)^https?://([^/?#]*@)?([^/?#]*).*", "$2");
    }

    /** Returns an option's value, or empty if it is unset or blank. */
    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns whether this recipient's filter selects an event. */
    public boolean selects(AlertEvent event) {
        return selection.matches(event);
    }

    /** Returns a copy with the destination and the values of the options changed. */
    public Recipient withValues(UnaryOperator<String> change) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        changed.replaceAll((_, each) -> change.apply(each));
        return new Recipient(
                key,
                path,
                change.apply(value),
                changed,
                selection,
                timeoutMs,
                timestampFormat,
                byCause);
    }
}
