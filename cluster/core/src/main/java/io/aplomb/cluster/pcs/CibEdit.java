package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One command's working copy of the CIB. The trees are immutable; this class holds the current one.
 * Elements are addressed by id, so that an element found before a change is not confused with the
 * tree after it.
 *
 * <p>The status section is neither searched nor changed, because it may name deleted resources.
 *
 * <p>Not thread-safe.
 */
final class CibEdit {

    private static final String CONFIGURATION = "configuration";
    private static final String STATUS = "status";

    /** Elements whose id refers to something else. */
    private static final Set<String> REFERENCES =
            Set.of("acl_target", "role", "obj_ref", "resource_ref");

    private final Set<String> reserved = new HashSet<>();
    private Element root;

    CibEdit(Element root) {
        this.root = root;
    }

    /** Returns the current tree. */
    Element root() {
        return root;
    }

    /**
     * Returns a configuration section, such as {@code resources}, or an empty element if it is
     * absent.
     */
    Element section(String name) {
        return root.childOrEmpty(CONFIGURATION).childOrEmpty(name);
    }

    /** Changes a section, appending it if it is absent. */
    void changeSection(String name, UnaryOperator<Element> change) {
        root = root.withSection(name, change);
    }

    /** Removes a section. */
    void removeSection(String name) {
        root =
                root.withChanged(
                        CONFIGURATION,
                        configuration -> configuration.withoutChildren(child -> child.is(name)));
    }

    /** Appends an element to a section. */
    void add(String section, Element added) {
        changeSection(section, element -> element.withChild(added));
    }

    /** Returns the element with the given id, at any depth. */
    Optional<Element> find(String id) {
        return first(root.childOrEmpty(CONFIGURATION), element -> isIdentifiedBy(element, id));
    }

    /** Returns the element with the given id, if it has one of the given names. */
    Optional<Element> find(String id, Set<String> names) {
        return first(
                root.childOrEmpty(CONFIGURATION),
                element -> names.contains(element.name()) && element.id().equals(id));
    }

    /** Returns all matching configuration elements, in document order. */
    List<Element> all(Predicate<Element> wanted) {
        List<Element> found = new ArrayList<>();
        each(
                root.childOrEmpty(CONFIGURATION),
                element -> {
                    if (wanted.test(element)) {
                        found.add(element);
                    }
                });
        return found;
    }

    /**
     * Returns the parent of the element with the given id, or empty if there is no such element.
     */
    Optional<Element> parentOf(String id) {
        return first(
                root.childOrEmpty(CONFIGURATION),
                element ->
                        element.children().stream().anyMatch(child -> isIdentifiedBy(child, id)));
    }

    /** Changes the element with the given id. */
    void change(String id, UnaryOperator<Element> change) {
        replace(id, element -> List.of(change.apply(element)));
    }

    /** Removes the element with the given id. */
    void remove(String id) {
        replace(id, element -> List.of());
    }

    /** Replaces the element with the given id by any number of elements. */
    void replace(String id, Function<Element, List<Element>> change) {
        root = replaced(root, element -> isIdentifiedBy(element, id), change);
    }

    /** Removes all matching configuration elements. */
    void removeAll(Predicate<Element> unwanted) {
        root = replaced(root, unwanted, element -> List.of());
    }

    /** Returns whether the id is in use, by an element or as the name of a guest node. */
    boolean exists(String id) {
        return find(id).isPresent();
    }

    /**
     * Reserves and returns an unused id: the proposed one, with a dash and the first free number
     * appended if necessary.
     *
     * @param proposed characters that are invalid in an id are dropped
     */
    String newId(String proposed) {
        String base = Ids.sanitized(proposed);
        String id = base;
        for (int number = 1; reserved.contains(id) || exists(id); number++) {
            id = base + "-" + number;
        }
        reserved.add(id);
        return id;
    }

    /** Reserves an id, so that {@link #newId} does not return it. */
    void reserve(String id) {
        reserved.add(id);
    }

    boolean isReserved(String id) {
        return reserved.contains(id);
    }

    /**
     * Returns whether an element has a unique id of its own. Node ids are in a separate namespace.
     */
    static boolean isIdentified(Element element) {
        return !element.id().isEmpty()
                && !element.is("node")
                && !REFERENCES.contains(element.name());
    }

    /** Returns the number of elements that have this id as their own. */
    int countOf(String id) {
        return all(element -> isIdentified(element) && element.id().equals(id)).size();
    }

    private static boolean isIdentifiedBy(Element element, String id) {
        if (REFERENCES.contains(element.name())) {
            return false;
        }
        return element.id().equals(id)
                || (element.is("primitive")
                        && Pairs.value(element, Pairs.META, "remote-node")
                                .filter(id::equals)
                                .isPresent());
    }

    private static Optional<Element> first(Element element, Predicate<Element> wanted) {
        for (Element child : element.children()) {
            if (wanted.test(child)) {
                return Optional.of(child);
            }
            Optional<Element> found = first(child, wanted);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static void each(Element element, Consumer<Element> action) {
        for (Element child : element.children()) {
            action.accept(child);
            each(child, action);
        }
    }

    private static Element replaced(
            Element element, Predicate<Element> wanted, Function<Element, List<Element>> change) {
        List<Element> children = new ArrayList<>();
        boolean changed = false;
        for (Element child : element.children()) {
            if (child.is(STATUS) && element.is("cib")) {
                children.add(child);
            } else if (wanted.test(child)) {
                children.addAll(change.apply(child));
                changed = true;
            } else {
                Element after = replaced(child, wanted, change);
                changed |= after != child;
                children.add(after);
            }
        }
        return changed ? element.withChildren(children) : element;
    }
}
