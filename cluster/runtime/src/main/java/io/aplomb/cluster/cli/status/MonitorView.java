package io.aplomb.cluster.cli.status;

import java.util.Set;

/**
 * Immutable selection of what crm_mon shows.
 *
 * @param byNode whether to group resources by node
 * @param inactive whether to include inactive resources
 * @param detail whether to show node IDs and each clone instance on its own line
 * @param timing whether to show operation timings
 * @param brief whether to count resources by agent
 * @param bans the ID prefix of the negative location constraints to show
 */
record MonitorView(
        Set<Section> sections,
        boolean byNode,
        boolean inactive,
        boolean detail,
        boolean timing,
        boolean brief,
        String bans) {
    /** Makes an immutable copy of the sections. */
    MonitorView {
        sections = Set.copyOf(sections);
    }

    /** Returns the complete view used for machine-readable output. */
    static MonitorView everything() {
        return new MonitorView(Section.all(), false, true, false, true, false, "");
    }

    /** Returns a view of a single section, including inactive resources. */
    static MonitorView only(Section section) {
        return new MonitorView(Set.of(section), false, true, false, false, false, "");
    }

    boolean has(Section section) {
        return sections.contains(section);
    }
}
