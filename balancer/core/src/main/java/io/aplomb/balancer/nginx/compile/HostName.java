package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.ConfigToken;
import java.util.List;
import java.util.Locale;

/**
 * A name of {@code server_name}, ranked by nginx's precedence: exact names, the longest with a
 * leading asterisk, the longest with a trailing asterisk, then the first regular expression in the
 * file.
 *
 * @param match the HAProxy match flags and pattern for the host
 */
record HostName(Rank rank, int length, List<String> match, ConfigToken at) {

    enum Rank {
        EXACT,
        SUFFIX,
        PREFIX,
        EXPRESSION
    }

    HostName {
        match = List.copyOf(match);
    }

    static List<HostName> of(ConfigToken token) {
        String name = token.text().toLowerCase(Locale.ROOT);
        if (token.text().startsWith("~")) {
            String expression = token.text().substring(1);
            return List.of(
                    new HostName(
                            Rank.EXPRESSION,
                            0,
                            List.of("-m", "reg", "-i", "--", expression),
                            token));
        }
        if (name.startsWith("*.")) {
            return List.of(end(name.substring(1), token));
        }
        if (name.startsWith(".")) {
            return List.of(exact(name.substring(1), token), end(name, token));
        }
        if (name.endsWith(".*")) {
            String prefix = name.substring(0, name.length() - 1);
            return List.of(
                    new HostName(
                            Rank.PREFIX, prefix.length(), List.of("-m", "beg", prefix), token));
        }
        return List.of(exact(name, token));
    }

    private static HostName exact(String name, ConfigToken at) {
        return new HostName(Rank.EXACT, name.length(), List.of("-m", "str", "--", name), at);
    }

    private static HostName end(String end, ConfigToken at) {
        return new HostName(Rank.SUFFIX, end.length(), List.of("-m", "end", end), at);
    }
}
