package io.aplomb.balancer.haproxy.syntax;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Syntax tree of a configuration: the sections of all files, in order.
 *
 * @param environment the variables after the last line, with {@code setenv} and related directives
 *     applied
 */
public record ConfigTree(List<Section> sections, Map<String, String> environment) {

    public ConfigTree {
        sections = List.copyOf(sections);
        environment = Map.copyOf(environment);
    }

    /** Returns the sections of one kind, in order. */
    public List<Section> of(SectionKind kind) {
        return sections.stream().filter(section -> section.kind() == kind).toList();
    }

    /**
     * Returns the defaults section from which a section inherits (manual section 4). With {@code
     * from}, this is the preceding section of that name. Otherwise a proxy inherits from the last
     * preceding defaults section, named or not, and a defaults section inherits nothing. Also empty
     * if the named section does not exist, which the reader has reported.
     */
    public Optional<Section> defaultsFor(Section section) {
        if (!section.kind().inherits()) {
            return Optional.empty();
        }
        Section found = null;
        for (Section candidate : sections) {
            if (candidate == section) {
                break;
            }
            if (candidate.kind() != SectionKind.DEFAULTS) {
                continue;
            }
            boolean applies =
                    section.from()
                            .map(from -> candidate.name().equals(from.text()))
                            .orElse(section.kind() != SectionKind.DEFAULTS);
            if (applies) {
                found = candidate;
            }
        }
        return Optional.ofNullable(found);
    }
}
