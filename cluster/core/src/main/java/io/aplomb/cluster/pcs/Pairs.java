package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Functions on sets of name-value pairs, such as {@code meta_attributes} and {@code
 * instance_attributes}.
 */
final class Pairs {

    static final String META = "meta_attributes";
    static final String INSTANCE = "instance_attributes";
    static final String UTILIZATION = "utilization";
    private static final String NVPAIR = "nvpair";

    private Pairs() {}

    /** Returns the first non-empty value of the name in an element's sets of this kind. */
    static Optional<String> value(Element owner, String kind, String name) {
        for (Element set : owner.children(kind)) {
            for (Element pair : set.children(NVPAIR)) {
                String value = pair.attribute("value", "");
                if (name.equals(pair.attribute("name")) && !value.isEmpty()) {
                    return Optional.of(value);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the pairs of the first set of this kind, in document order. */
    static Map<String, String> first(Element owner, String kind) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Element pair : owner.childOrEmpty(kind).children(NVPAIR)) {
            pairs.put(pair.attribute("name", ""), pair.attribute("value", ""));
        }
        return pairs;
    }

    /**
     * Creates a set with the pairs sorted by name, including empty values.
     *
     * @param id the proposed id, which also prefixes the ids of the pairs
     */
    static Element newSet(String kind, String id, Map<String, String> pairs, CibEdit cib) {
        Element set = Element.of(kind).with("id", cib.newId(id));
        for (Map.Entry<String, String> pair : new TreeMap<>(pairs).entrySet()) {
            set = set.withChild(pair(set, pair.getKey(), pair.getValue(), cib));
        }
        return set;
    }

    /**
     * Updates the element's first set of this kind; an empty value removes a pair. A missing set is
     * inserted as the first child.
     */
    static Element update(Element owner, String kind, Map<String, String> pairs, CibEdit cib) {
        if (pairs.isEmpty()) {
            return owner;
        }
        if (owner.child(kind).isPresent()) {
            return owner.withChanged(kind, set -> updated(set, pairs, cib));
        }
        Element empty = Element.of(kind).with("id", cib.newId(owner.id() + "-" + kind));
        Element set = updated(empty, pairs, cib);
        if (set.children().isEmpty()) {
            return owner;
        }
        List<Element> children = new ArrayList<>();
        children.add(set);
        children.addAll(owner.children());
        return owner.withChildren(children);
    }

    /**
     * Like {@link #update}, but as pcs's older commands do it: a missing set is appended as the
     * last child, even if it stays empty, and the pairs are applied in their own order.
     */
    static Element append(Element owner, String kind, Map<String, String> pairs, CibEdit cib) {
        if (pairs.isEmpty()) {
            return owner;
        }
        Element complete = owner;
        if (owner.child(kind).isEmpty()) {
            if (pairs.values().stream().allMatch(String::isEmpty)) {
                return owner;
            }
            complete =
                    owner.withChild(
                            Element.of(kind).with("id", cib.newId(owner.id() + "-" + kind)));
        }
        return complete.withChanged(
                kind,
                set -> {
                    Element changed = set;
                    for (Map.Entry<String, String> pair : pairs.entrySet()) {
                        changed = with(changed, pair.getKey(), pair.getValue(), cib);
                    }
                    return changed;
                });
    }

    /** Returns the set with the pairs applied in name order; an empty value removes a pair. */
    static Element updated(Element set, Map<String, String> pairs, CibEdit cib) {
        Element changed = set;
        for (Map.Entry<String, String> pair : new TreeMap<>(pairs).entrySet()) {
            changed = with(changed, pair.getKey(), pair.getValue(), cib);
        }
        return changed;
    }

    private static Element with(Element set, String name, String value, CibEdit cib) {
        List<Element> children = new ArrayList<>(set.children());
        for (int i = 0; i < children.size(); i++) {
            Element child = children.get(i);
            if (child.is(NVPAIR) && name.equals(child.attribute("name"))) {
                if (value.isEmpty()) {
                    children.remove(i);
                } else {
                    children.set(i, child.with("value", value));
                }
                return set.withChildren(children);
            }
        }
        return value.isEmpty() ? set : set.withChild(pair(set, name, value, cib));
    }

    /** Creates a pair for a set. */
    static Element pair(Element set, String name, String value, CibEdit cib) {
        return Element.of(NVPAIR)
                .with("id", cib.newId(set.id() + "-" + name))
                .with("name", name)
                .with("value", value);
    }
}
