package io.aplomb.base;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of another program that Aplomb knows. A limit counts with as many numbers as it has,
 * so the newest version {@code 9} includes 9.7. Immutable.
 *
 * @param newest empty for no limit
 */
public record VersionRange(String product, String oldest, String newest) {
    /** A number that begins a word, or follows {@code v=} or the epoch of a Debian package. */
    private static final Pattern VERSION =
            Pattern.compile("(?:^|[ =])(?:\\d+:)?(\\d{1,6}(?:\\.\\d{1,6})?)");

    /**
     * Returns the first one or two numbers of the version of a Debian package, or of the version in
     * the line that a program prints for {@code --version}.
     */
    public static Optional<String> find(String text) {
        Matcher version = VERSION.matcher(text);
        return version.find() ? Optional.of(version.group(1)) : Optional.empty();
    }

    /** Returns whether a result of {@link #find} is before this range. */
    public boolean isTooOld(String version) {
        return compare(version, oldest) < 0;
    }

    /** Returns whether a result of {@link #find} is after this range. */
    public boolean isTooNew(String version) {
        return !newest.isEmpty() && compare(version, newest) > 0;
    }

    /** Returns the reason why a version outside this range is refused, without the remedy. */
    public String refusal(String version) {
        return "%s %s is too %s; Aplomb needs %s"
                .formatted(product, version, isTooOld(version) ? "old" : "new", this);
    }

    private static int compare(String version, String limit) {
        int[] numbers = numbers(limit);
        return Arrays.compare(Arrays.copyOf(numbers(version), numbers.length), numbers);
    }

    private static int[] numbers(String version) {
        return Pattern.compile("\\.").splitAsStream(version).mapToInt(Integer::parseInt).toArray();
    }

    @Override
    public String toString() {
        return product + " " + oldest + (newest.isEmpty() ? " or later" : " to " + newest);
    }
}
