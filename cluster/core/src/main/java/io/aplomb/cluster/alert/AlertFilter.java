package io.aplomb.cluster.alert;

import io.aplomb.cluster.model.Element;
import java.util.HashSet;
import java.util.Set;

/**
 * Filter for the categories of events that an alert receives.
 *
 * <p>Source: Pacemaker Explained, "Alert filters". Without {@code select}, all categories except
 * attributes match; {@code select_attributes} without names matches every attribute.
 *
 * @param attributes the attribute names; empty for all
 */
record AlertFilter(Set<Category> categories, Set<String> attributes) {

    /** The values of {@code CRM_alert_kind}. */
    enum Category {
        NODE,
        FENCING,
        RESOURCE,
        ATTRIBUTE
    }

    AlertFilter {
        categories = Set.copyOf(categories);
        attributes = Set.copyOf(attributes);
    }

    static AlertFilter of(Element alert) {
        if (alert.child("select").isEmpty()) {
            return new AlertFilter(
                    Set.of(Category.NODE, Category.FENCING, Category.RESOURCE), Set.of());
        }
        Set<Category> categories = new HashSet<>();
        Set<String> attributes = new HashSet<>();
        for (Element selected : alert.childOrEmpty("select").children()) {
            switch (selected.name()) {
                case "select_nodes" -> categories.add(Category.NODE);
                case "select_fencing" -> categories.add(Category.FENCING);
                case "select_resources" -> categories.add(Category.RESOURCE);
                case "select_attributes" -> {
                    categories.add(Category.ATTRIBUTE);
                    selected.children("attribute")
                            .forEach(each -> attributes.add(each.attribute("name", "")));
                }
                default -> {
                    // The schema allows no other element.
                }
            }
        }
        return new AlertFilter(categories, attributes);
    }

    /**
     * Returns whether the event passes the filter. An incident transition has the category of its
     * root cause.
     */
    boolean matches(AlertEvent event) {
        return switch (event) {
            case AlertEvent.NodeChanged _, AlertEvent.QuorumChanged _ ->
                    categories.contains(Category.NODE);
            case AlertEvent.ResourceNotice _ -> categories.contains(Category.RESOURCE);
            case AlertEvent.Fenced _ -> categories.contains(Category.FENCING);
            case AlertEvent.OperationFinished operated ->
                    categories.contains(Category.RESOURCE) && !operated.isRoutineProbe();
            case AlertEvent.AttributeChanged changed ->
                    categories.contains(Category.ATTRIBUTE)
                            && (attributes.isEmpty() || attributes.contains(changed.name()));
            case AlertEvent.IncidentTransition transition ->
                    categories.contains(
                            switch (transition.kind()) {
                                case NODE -> Category.NODE;
                                case RESOURCE -> Category.RESOURCE;
                                case FENCING -> Category.FENCING;
                            });
        };
    }
}
