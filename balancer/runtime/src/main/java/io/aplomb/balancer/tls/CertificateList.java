package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code crt-list}, or a directory of certificates, which is one whose lines are its files
 * (manual 5.1).
 *
 * @param name as the configuration names it
 */
record CertificateList(String name, boolean isDirectory, List<Entry> entries) {

    private static final Pattern LINE = Pattern.compile("([^\\s\\[]+)\\s*(?:\\[([^]]*)])?\\s*(.*)");

    CertificateList {
        entries = List.copyOf(entries);
    }

    /**
     * One certificate of a list.
     *
     * @param line its number from 1 (0 for a file found in a directory), by which commands tell
     *     entries of one file apart
     * @param options for this certificate
     * @param filters the server names it is for, all of its own where there are none
     */
    record Entry(int line, String file, LineOptions options, List<String> filters) {
        Entry {
            filters = List.copyOf(filters);
        }

        /** Reads {@code FILE [options] [name ...]}, which must not be blank. */
        static Entry parse(int line, String text, CertificateSearch search) {
            Matcher parts = LINE.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("no certificate in: " + text);
            }
            if (parts.group(3).contains("[") || parts.group(3).contains("]")) {
                throw new IllegalArgumentException(
                        "options stand in one pair of brackets after the file");
            }
            String options = parts.group(2) == null ? "" : parts.group(2).strip();
            List<String> names =
                    Arrays.stream(parts.group(3).split("\\s+")).filter(n -> !n.isEmpty()).toList();
            return new Entry(
                    line,
                    search.certificate(parts.group(1)),
                    LineOptions.parse(options, search),
                    names);
        }
    }

    /** The same list with one more line at its end. */
    CertificateList with(Entry entry) {
        List<Entry> more = new ArrayList<>(entries);
        more.add(entry);
        return new CertificateList(name, isDirectory, more);
    }

    CertificateList without(Entry entry) {
        return new CertificateList(
                name, isDirectory, entries.stream().filter(Predicate.not(entry::equals)).toList());
    }

    List<Entry> entriesOf(String file) {
        return entries.stream().filter(entry -> entry.file().equals(file)).toList();
    }

    /** For an entry that is added. */
    int nextLine() {
        return entries.stream().mapToInt(Entry::line).max().orElse(0) + 1;
    }
}
