package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code crt-list}, or a certificate directory treated as a list of its files (manual 5.1).
 *
 * @param name the path as written in the configuration
 */
record CertificateList(String name, boolean isDirectory, List<Entry> entries) {

    private static final Pattern LINE = Pattern.compile("([^\\s\\[]+)\\s*(?:\\[([^]]*)])?\\s*(.*)");

    CertificateList {
        entries = List.copyOf(entries);
    }

    /**
     * One certificate of a list.
     *
     * @param line the line number from 1, or 0 for a file found in a directory; commands use it to
     *     distinguish entries of the same file
     * @param options the options for this certificate
     * @param filters the server names to serve it for; if empty, all names in the certificate
     */
    record Entry(int line, String file, CrtListOptions options, List<String> filters) {
        Entry {
            filters = List.copyOf(filters);
        }

        /** Parses a non-blank line of the form {@code FILE [options] [name ...]}. */
        static Entry parse(int line, String text, CertificateSearch search) {
            Matcher parts = LINE.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("no certificate in: " + text);
            }
            if (parts.group(3).contains("[") || parts.group(3).contains("]")) {
                throw new IllegalArgumentException(
                        "options must be in one pair of brackets after the file");
            }
            String options = parts.group(2) == null ? "" : parts.group(2).strip();
            List<String> names =
                    Arrays.stream(parts.group(3).split("\\s+")).filter(n -> !n.isEmpty()).toList();
            return new Entry(
                    line,
                    search.certificate(parts.group(1)),
                    CrtListOptions.parse(options, search),
                    names);
        }
    }

    /** Returns a copy with the entry appended. */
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

    /** Returns the line number for a new entry. */
    int nextLine() {
        return entries.stream().mapToInt(Entry::line).max().orElse(0) + 1;
    }
}
