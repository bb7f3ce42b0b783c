package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** Formats lists and plurals as pcs does. */
final class ListFormatter {

    private ListFormatter() {}

    /** Returns {@code 'a', 'b', 'c'}, sorted. */
    static String list(Collection<String> items) {
        return list(items, ", ");
    }

    /** Returns {@code 'a' SEPARATOR 'b'}, sorted. */
    static String list(Collection<String> items, String separator) {
        List<String> quoted = new ArrayList<>();
        for (String item : items) {
            quoted.add("'" + item + "'");
        }
        quoted.sort(null);
        return String.join(separator, quoted);
    }

    /** Returns {@code 'a', 'b' or 'c'}, sorted and without duplicates. */
    static String listOr(Collection<String> items) {

        List<String> sorted = new ArrayList<>(new TreeSet<>(items));
        if (sorted.size() < 2) {
            return list(sorted);
        }
        return list(sorted.subList(0, sorted.size() - 1)) + " or " + "'" + sorted.getLast() + "'";
    }

    /** Returns the singular or plural form, depending on the number of items. */
    static String plural(Collection<?> items, String noun) {
        return items.size() == 1 ? noun : pluralOf(noun);
    }

    private static String pluralOf(String noun) {
        return switch (noun) {
            case "is" -> "are";
            case "has" -> "have";
            case "does" -> "do";
            case "it" -> "they";
            default -> {
                boolean sibilant =
                        noun.endsWith("s")
                                || noun.endsWith("x")
                                || noun.endsWith("ch")
                                || noun.endsWith("sh");
                boolean y = noun.endsWith("y");
                if (y && noun.length() > 1 && "aeiou".indexOf(noun.charAt(noun.length() - 2)) < 0) {
                    yield noun.substring(0, noun.length() - 1) + "ies";
                }
                yield noun + (sibilant ? "es" : "s");
            }
        };
    }
}
