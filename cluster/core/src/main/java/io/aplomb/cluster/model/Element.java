package io.aplomb.cluster.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Immutable XML element of a cluster information base (CIB). A CIB has no text content, so none is
 * kept.
 *
 * @param name the element name
 * @param attributes the attributes, in document order
 * @param children the child elements, in document order
 * @param line the 1-based source line, or 0 if the element was not parsed from text
 */
public record Element(
        String name, Map<String, String> attributes, List<Element> children, int line) {

    /** Makes unmodifiable copies of the attributes and children. */
    public Element {
        attributes = Collections.unmodifiableMap(new LinkedHashMap<>(attributes));
        children = List.copyOf(children);
    }

    /** Creates an element with no children and no source line. */
    public static Element of(String name, Map<String, String> attributes) {
        return new Element(name, attributes, List.of(), 0);
    }

    /** Creates an empty element. */
    public static Element of(String name) {
        return of(name, Map.of());
    }

    /** Returns the value of an attribute, or null if it is absent. */
    public @Nullable String attribute(String attribute) {
        return attributes.get(attribute);
    }

    /** Returns the value of an attribute, or the default if it is absent. */
    public String attribute(String attribute, String defaultValue) {
        return attributes.getOrDefault(attribute, defaultValue);
    }

    /** Returns the {@code id} attribute, or the empty string if it is absent. */
    public String id() {
        return attribute("id", "");
    }

    /** Returns whether this element has the given name. */
    public boolean is(String wanted) {
        return name.equals(wanted);
    }

    /** Returns the children with the given name. */
    public List<Element> children(String wanted) {
        List<Element> found = new ArrayList<>();
        for (Element child : children) {
            if (child.is(wanted)) {
                found.add(child);
            }
        }
        return found;
    }

    /** Returns the first child with the given name. */
    public Optional<Element> child(String wanted) {
        for (Element child : children) {
            if (child.is(wanted)) {
                return Optional.of(child);
            }
        }
        return Optional.empty();
    }

    /** Returns the first child with the given name, or an empty element of that name. */
    public Element childOrEmpty(String wanted) {
        return child(wanted).orElseGet(() -> of(wanted, Map.of()));
    }

    /**
     * Returns a copy with the attribute set. An existing attribute keeps its position; a new one is
     * appended.
     */
    public Element with(String attribute, String value) {
        Map<String, String> changed = new LinkedHashMap<>(attributes);
        changed.put(attribute, value);
        return new Element(name, changed, children, line);
    }

    /**
     * Returns a copy with the attributes of another element added, overriding those of the same
     * name.
     */
    public Element withAttributesOf(Element other) {
        Map<String, String> changed = new LinkedHashMap<>(attributes);
        changed.putAll(other.attributes());
        return new Element(name, changed, children, line);
    }

    /** Returns a copy without the attribute. */
    public Element without(String attribute) {
        Map<String, String> changed = new LinkedHashMap<>(attributes);
        changed.remove(attribute);
        return new Element(name, changed, children, line);
    }

    /** Returns a copy with the children replaced. */
    public Element withChildren(List<Element> changed) {
        return new Element(name, attributes, changed, line);
    }

    /** Returns a copy with the child appended. */
    public Element withChild(Element added) {
        List<Element> changed = new ArrayList<>(children);
        changed.add(added);
        return withChildren(changed);
    }

    /** Returns a copy without the matching children. */
    public Element withoutChildren(Predicate<Element> unwanted) {
        List<Element> changed = new ArrayList<>(children);
        changed.removeIf(unwanted);
        return changed.size() == children.size() ? this : withChildren(changed);
    }

    /**
     * Returns a copy in which {@code change} is applied to the first matching child. If none
     * matches, it is applied to {@code otherwise} and the result is appended.
     */
    public Element withChanged(
            Predicate<Element> wanted, Element otherwise, UnaryOperator<Element> change) {
        List<Element> changed = new ArrayList<>(children);
        for (int i = 0; i < changed.size(); i++) {
            if (wanted.test(changed.get(i))) {
                changed.set(i, change.apply(changed.get(i)));
                return withChildren(changed);
            }
        }
        changed.add(change.apply(otherwise));
        return withChildren(changed);
    }

    /**
     * Changes the first child that has the name of {@code otherwise}, or else appends that,
     * changed.
     */
    public Element withChanged(Element otherwise, UnaryOperator<Element> change) {
        return withChanged(child -> child.is(otherwise.name), otherwise, change);
    }

    /** Changes the first child with a name, which is created if it is absent. */
    public Element withChanged(String child, UnaryOperator<Element> change) {
        return withChanged(of(child), change);
    }

    /** Changes a section of the configuration of this CIB, which is created if it is absent. */
    public Element withSection(String section, UnaryOperator<Element> change) {
        return withChanged("configuration", all -> all.withChanged(section, change));
    }
}
