package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Locale;

/** A name of {@code server_name}, ranked by nginx's precedence: exact names, the longest with a leading asterisk, the longest with a trailing asterisk, then the first regular expression in the file. @param words the HAProxy match flags and pattern for the host */
record HostName(Rank rank, int length, List<String> words, Word at) {

    enum Rank {
        EXACT,
        ENDS_SO,
        BEGINS_SO,
        EXPRESSION
    }

    HostName {
        words = List.copyOf(words);
    }

    static List<HostName> of(Word word) {
        String name = word.text().toLowerCase(Locale.ROOT);
        if (word.text().startsWith("~")) {
            String expression = word.text().substring(1);
            return List.of(
                    new HostName(
                            Rank.EXPRESSION,
                            0,
                            List.of("-m", "reg", "-i", "--", expression),
                            word));
        }
        if (name.startsWith("*.")) {
            return List.of(end(name.substring(1), word));
        }
        if (name.startsWith(".")) {
            return List.of(exact(name.substring(1), word), end(name, word));
        }
        if (name.endsWith(".*")) {
            String begin = name.substring(0, name.length() - 1);
            return List.of(
                    new HostName(
                            Rank.BEGINS_SO, begin.length(), List.of("-m", "beg", begin), word));
        }
        return List.of(exact(name, word));
    }

    private static HostName exact(String name, Word at) {
        return new HostName(Rank.EXACT, name.length(), List.of("-m", "str", "--", name), at);
    }

    private static HostName end(String end, Word at) {
        return new HostName(Rank.ENDS_SO, end.length(), List.of("-m", "end", end), at);
    }
}
