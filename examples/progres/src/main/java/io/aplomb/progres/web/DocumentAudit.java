package io.aplomb.progres.web;

import java.util.List;

/**
 * The result of comparing the registrations with the files in the shared directory.
 *
 * @param checked the number of registrations examined
 * @param missing the numbers of those whose file does not exist
 * @param different the numbers of those whose file does not have the recorded checksum
 */
record DocumentAudit(int checked, List<Long> missing, List<Long> different) {
    /** Limit on the registrations that the report names for each kind of damage. */
    private static final int MAX_LISTED = 20;

    DocumentAudit {
        missing = List.copyOf(missing);
        different = List.copyOf(different);
    }

    boolean isClean() {
        return missing.isEmpty() && different.isEmpty();
    }

    /** Returns a line with the counts, followed by a line for each damaged registration. */
    String report() {
        StringBuilder text =
                new StringBuilder(
                        "checked=%d missing=%d different=%d\n"
                                .formatted(checked, missing.size(), different.size()));
        missing.stream()
                .limit(MAX_LISTED)
                .forEach(number -> text.append("missing " + number + "\n"));
        different.stream()
                .limit(MAX_LISTED)
                .forEach(number -> text.append("different " + number + "\n"));
        return text.toString();
    }
}
