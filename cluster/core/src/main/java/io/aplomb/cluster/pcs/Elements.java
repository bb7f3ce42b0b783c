package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Looks up the elements that a command names by id, and reports lookup errors. */
final class Elements {

    private Elements() {}

    /**
     * Returns the element with the given id, if it has one of the given names and is in the
     * section.
     *
     * @param reports receives the error otherwise
     */
    static Optional<Element> find(
            String id, Set<String> names, String section, CibEdit cib, Reports reports) {
        Optional<Element> found = cib.find(id, names);
        boolean inside = found.isPresent() && contains(cib.section(section), found.get());
        if (inside) {
            return found;
        }
        Optional<Element> other = cib.find(id);
        if (other.isEmpty()) {
            reports.error(kinds(names) + " '" + id + "' does not exist");
        } else if (names.contains(other.get().name())) {
            reports.error(
                    "%s '%s' exists but does not belong to '%s'"
                            .formatted(kinds(Set.of(other.get().name())), id, section));
        } else {
            String kinds = kinds(names);
            String article = kinds.startsWith("ACL") ? "an " : "a ";
            reports.error("'" + id + "' is not " + article + kinds);
        }
        return Optional.empty();
    }

    private static boolean contains(Element ancestor, Element wanted) {
        return ancestor.children().stream()
                .anyMatch(child -> child.equals(wanted) || contains(child, wanted));
    }

    /** Returns the user-facing names of element types: {@code bundle/clone/group/resource}. */
    static String kinds(Collection<String> names) {
        Set<String> kinds = new TreeSet<>();
        for (String name : names) {
            kinds.add(
                    switch (name) {
                        case "primitive" -> "resource";
                        case "master" -> "clone";
                        case "acl_role" -> "ACL role";
                        case "acl_target" -> "ACL user";
                        case "acl_group" -> "ACL group";
                        case "acl_permission" -> "ACL permission";
                        default -> name;
                    });
        }
        return String.join("/", kinds);
    }
}
