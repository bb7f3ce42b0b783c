package io.aplomb.cluster.alert;

import io.aplomb.cluster.model.Element;
import java.util.HashSet;
import java.util.Set;

/** Filter for the categories of events that an alert receives. <p>Source: Pacemaker Explained, "Alert filters". Without {@code select}, all categories except attributes match; {@code select_attributes} without names matches every attribute. @param attributes the attribute names; empty for all */
record Selection(Set<Sort> sorts, Set<String> attributes) {

    /** The values of {@code CRM_alert_kind}. */
    enum Sort {
        NODE,
        FENCING,
        RESOURCE,
        ATTRIBUTE
    }

    Selection {
        sorts = Set.copyOf(sorts);
        attributes = Set.copyOf(attributes);
    }

    static Selection of(Element alert) {
        if (alert.child("select").isEmpty()) {
            return new Selection(Set.of(Sort.NODE, Sort.FENCING, Sort.RESOURCE), Set.of());
        }
        Set<Sort> sorts = new HashSet<>();
        Set<String> attributes = new HashSet<>();
        for (Element selected : alert.childOrEmpty("select").children()) {
            switch (selected.name()) {
                case "select_nodes" -> sorts.add(Sort.NODE);
                case "select_fencing" -> sorts.add(Sort.FENCING);
                case "select_resources" -> sorts.add(Sort.RESOURCE);
                case "select_attributes" -> {
                    sorts.add(Sort.ATTRIBUTE);
                    selected.children("attribute")
                            .forEach(each -> attributes.add(each.attribute("name", "")));
                }
                default -> {
                    // The schema allows no other element.
                }
            }
        }
        return new Selection(sorts, attributes);
    }

    /** Returns whether the event passes the filter. An incident transition has the category of its root cause. */
    boolean wants(Happening what) {
        return switch (what) {
            case Happening.NodeChanged _ -> sorts.contains(Sort.NODE);
            case Happening.Fenced _ -> sorts.contains(Sort.FENCING);
            case Happening.Operated operated -> sorts.contains(Sort.RESOURCE) && !operated.isIdle();
            case Happening.AttributeChanged changed ->
                    sorts.contains(Sort.ATTRIBUTE)
                            && (attributes.isEmpty() || attributes.contains(changed.name()));
            case Happening.Turned turned ->
                    sorts.contains(
                            switch (turned.kind()) {
                                case NODE -> Sort.NODE;
                                case RESOURCE -> Sort.RESOURCE;
                                case FENCING -> Sort.FENCING;
                            });
        };
    }
}
