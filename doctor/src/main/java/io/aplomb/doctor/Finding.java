package io.aplomb.doctor;

/**
 * A localized finding. Its components are the members of the JSON output.
 *
 * @param id its name in docs/guides/doctor.md
 * @param severity {@code error}, {@code warning}, {@code advice} or {@code fine}
 * @param title what is wrong
 * @param detail why it matters, and where
 * @param fix how to fix it; may be empty if that is obvious
 */
record Finding(
        String machine, String id, String severity, String title, String detail, String fix) {}
