package io.aplomb.doctor;

import io.aplomb.doctor.check.DetectedProblem;
import io.aplomb.doctor.check.Problem;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The doctor's messages in one language. */
final class DoctorMessages {
    private static final Pattern VALUE = Pattern.compile("\\{(\\w+)}");

    private final Properties texts = new Properties();

    DoctorMessages(boolean french) {
        String file = french ? "fr.properties" : "en.properties";
        try (Reader reader =
                new InputStreamReader(
                        Objects.requireNonNull(
                                DoctorMessages.class.getResourceAsStream(file), file),
                        StandardCharsets.UTF_8)) {
            texts.load(reader);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Formats a message. Every placeholder must have a value. */
    String format(String name, Map<String, String> values) {
        return VALUE.matcher(raw(name))
                .replaceAll(
                        value ->
                                Matcher.quoteReplacement(
                                        Objects.requireNonNull(
                                                values.get(value.group(1)),
                                                () -> name + " needs " + value.group(1))));
    }

    /** Returns a message template, with placeholders in braces. */
    String raw(String name) {
        return Objects.requireNonNull(texts.getProperty(name), name);
    }

    /** Returns the localized finding for a problem on a machine. */
    Finding finding(String machine, DetectedProblem found) {
        return new Finding(
                machine,
                found.problem().id(),
                found.severity().label(),
                part(found, "title"),
                part(found, "detail"),
                part(found, "fix"));
    }

    private String part(DetectedProblem found, String part) {
        return format(key(found.problem(), part), found.values());
    }

    static String key(Problem problem, String part) {
        return problem.id() + "." + part;
    }
}
