package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.Recipient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Accessors for the options of alert recipients. Secrets are kept in files, because every user may
 * read the configuration.
 */
final class RecipientOptions {
    private RecipientOptions() {}

    /**
     * Returns the first line of the file that an option names, or empty if the option is not
     * set. @throws AlertChannel.UndeliveredException if the file cannot be read on this node
     */
    static Optional<String> secret(Recipient recipient, String option)
            throws AlertChannel.UndeliveredException {
        Optional<String> file = recipient.option(option);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            String text = Files.readString(Path.of(file.get()), StandardCharsets.UTF_8);
            return Optional.of(text.lines().findFirst().orElse(""));
        } catch (IOException unreadable) {
            throw new AlertChannel.UndeliveredException(
                    option + ": cannot read " + unreadable.getMessage(), true);
        }
    }

    /** Returns the value of a numeric option, or the default if it is not set. */
    static int number(Recipient recipient, String option, int defaultValue)
            throws AlertChannel.UndeliveredException {
        String text = recipient.option(option).orElse("");
        try {
            return text.isEmpty() ? defaultValue : Integer.parseUnsignedInt(text);
        } catch (NumberFormatException invalid) {
            throw new AlertChannel.UndeliveredException(
                    option + "=" + text + " is not a number", true);
        }
    }
}
