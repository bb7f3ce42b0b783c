package io.aplomb.cluster.pcs;

import java.util.List;
import java.util.regex.Pattern;

/** Quotes arguments so that a shell reads them unchanged. */
final class ShellWords {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellWords() {}

    /** Returns the argument, in single quotes if necessary. */
    static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\"'\"'") + "'";
    }

    /** Returns the quoted arguments as one command line. */
    static String line(List<String> words) {
        return String.join(" ", words.stream().map(ShellWords::quoted).toList());
    }
}
