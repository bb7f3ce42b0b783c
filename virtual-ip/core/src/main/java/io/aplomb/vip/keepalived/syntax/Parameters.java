package io.aplomb.vip.keepalived.syntax;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Table of user-defined ({@code $NAME=VALUE}) and predefined parameters. Handles one configuration.
 * Not thread-safe.
 */
final class Parameters {

    private static final int MAX_RANDOM = 32_767;

    private final Map<String, List<SourceText>> values = new HashMap<>();
    private final String configId;
    private Random random;

    /**
     * Parameter reference in a line, from the dollar sign up to {@code to} (exclusive).
     *
     * @param value the lines of its definition
     */
    record Use(int from, int to, List<SourceText> value) {}

    Parameters(String configId, long randomSeed) {
        this.configId = configId;
        this.random = new Random(randomSeed);
    }

    void define(String name, List<SourceText> value) {
        values.put(name, List.copyOf(value));
    }

    @Nullable List<SourceText> valueOf(String name) {
        return values.get(name);
    }

    /** Restores the value that a repetition temporarily replaced. */
    void restore(String name, @Nullable List<SourceText> value) {
        if (value == null) {
            values.remove(name);
        } else {
            values.put(name, value);
        }
    }

    void seed(long seed) {
        random = new Random(seed);
    }

    /**
     * Returns the first reference to a defined parameter, or null. <code>${NAME}</code> is
     * recognized anywhere, {@code $NAME} only before whitespace or the end of the line.
     *
     * @param directory the directory of the file that contains the line
     */
    @Nullable Use firstUse(SourceText line, String directory) {
        String text = line.text();
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', dollar + 1)) {
            boolean braced = dollar + 1 < text.length() && text.charAt(dollar + 1) == '{';
            int start = braced ? dollar + 2 : dollar + 1;
            int end = braced ? text.indexOf('}', start) : endOfName(text, start);
            if (end <= start || (!braced && !isBlankAt(text, end))) {
                continue;
            }
            List<SourceText> value = lookUp(line, start, end, directory);
            if (value != null) {
                return new Use(dollar, braced ? end + 1 : end, value);
            }
        }
        return null;
    }

    private @Nullable List<SourceText> lookUp(
            SourceText line, int start, int end, String directory) {
        String name = line.text().substring(start, end);
        String known = predefined(name, directory);
        if (known != null) {
            return List.of(line.replace(0, line.length(), known));
        }
        return values.get(name);
    }

    private @Nullable String predefined(String name, String directory) {
        return switch (name) {
            case "_PWD" -> directory.isEmpty() ? "." : directory;
            case "_INSTANCE" -> configId;
            case "_HASH" -> "#";
            case "_BANG" -> "!";
            default -> name.startsWith("_RANDOM") ? random(name.substring(7)) : null;
        };
    }

    /**
     * Returns a random number for the {@code [ MIN [MAX]]} after {@code _RANDOM}, or null if that
     * is invalid.
     */
    private @Nullable String random(String limits) {
        String[] bounds = limits.strip().split("\\s+");
        try {
            int min = bounds[0].isEmpty() ? 0 : Integer.parseInt(bounds[0]);
            int max = bounds.length > 1 ? Integer.parseInt(bounds[1]) : MAX_RANDOM;
            boolean valid = bounds.length <= 2 && min >= 0 && max >= min;
            return valid ? String.valueOf(random.nextLong(min, max + 1L)) : null;
        } catch (NumberFormatException _) {
            return null;
        }
    }

    /**
     * Returns the end of the name that starts at the index, or the index itself if there is none.
     */
    static int endOfName(String text, int start) {
        int end = start;
        while (end < text.length() && isNamePart(text.charAt(end), end > start)) {
            end++;
        }
        return end;
    }

    private static boolean isNamePart(char c, boolean allowDigit) {
        return (c >= 'A' && c <= 'Z')
                || (c >= 'a' && c <= 'z')
                || c == '_'
                || (allowDigit && c >= '0' && c <= '9');
    }

    private static boolean isBlankAt(String text, int index) {
        return index == text.length() || SourceText.isBlank(text.charAt(index));
    }
}
