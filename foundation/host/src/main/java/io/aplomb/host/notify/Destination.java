package io.aplomb.host.notify;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.host.file.NamedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Address and delivery settings of a notification. Options name the files that contain secrets,
 * because every user may read the configuration. Immutable.
 *
 * @param transport one of {@link AlertTransports#names}
 * @param address a comma-separated list of email addresses, the URL of a webhook, or the {@code
 *     HOST[:PORT]} of a trap receiver
 * @param options see {@link AlertTransports#options}
 * @param timeoutMs the timeout of one delivery attempt
 */
public record Destination(
        String transport, String address, Map<String, String> options, long timeoutMs) {

    /** Copies the options. */
    public Destination {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Returns an option's value, or empty if it is unset or empty. */
    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name)).filter(value -> !value.isEmpty());
    }

    /**
     * Returns the first line of the file that an option names, or empty if the option is not set.
     *
     * @throws UndeliveredException if the file cannot be read on this node
     */
    Optional<String> secret(String option) throws UndeliveredException {
        Optional<String> file = option(option);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            String text = new String(NamedFiles.read(Path.of(file.get())), StandardCharsets.UTF_8);
            return Optional.of(text.lines().findFirst().orElse(""));
        } catch (IOException unreadable) {
            throw new UndeliveredException(
                    option + ": cannot read " + unreadable.getMessage(), true);
        }
    }

    /** Returns the value of a numeric option, or the default if it is not set. */
    int number(String option, int defaultValue) throws UndeliveredException {
        String text = option(option).orElse("");
        try {
            return text.isEmpty() ? defaultValue : Integer.parseUnsignedInt(text);
        } catch (NumberFormatException invalid) {
            throw new UndeliveredException(option + "=" + text + " is not a number", true);
        }
    }
}
