package io.aplomb.doctor;

/**
 * Something that was found, for people and programs; its components are the members of the JSON.
 *
 * @param id its name in docs/doctor.md
 * @param severity {@code error}, {@code warning}, {@code advice} or {@code fine}
 * @param title what is wrong
 * @param detail why it matters, and where
 * @param fix what to do; may be empty where it is plain
 */
record Finding(
        String machine, String id, String severity, String title, String detail, String fix) {}
