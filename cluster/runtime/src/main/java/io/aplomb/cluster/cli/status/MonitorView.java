package io.aplomb.cluster.cli.status;

import java.util.Set;

/**
 * What crm_mon is asked to show.
 *
 * @param byNode resources below their nodes
 * @param inactive resources that do not run, too
 * @param detail identifiers of nodes, instances of clones on lines of their own
 * @param timing of operations
 * @param brief resources are counted by agent
 * @param bans how the names of constraints begin that are told
 */
record MonitorView(
        Set<Section> sections,
        boolean byNode,
        boolean inactive,
        boolean detail,
        boolean timing,
        boolean brief,
        String bans) {
    /** Keeps a copy. */
    MonitorView {
        sections = Set.copyOf(sections);
    }

    /** What {@code crm_mon -1} shows; with {@code -r} what does not run, too. */
    static MonitorView usual(boolean inactive) {
        return new MonitorView(Section.DEFAULT, false, inactive, false, false, false, "");
    }

    /** What programs get. */
    static MonitorView everything() {
        return new MonitorView(Section.all(), false, true, false, true, false, "");
    }

    /** One part, with all that is in it. */
    static MonitorView only(Section section) {
        return new MonitorView(Set.of(section), false, true, false, false, false, "");
    }

    boolean has(Section section) {
        return sections.contains(section);
    }
}
