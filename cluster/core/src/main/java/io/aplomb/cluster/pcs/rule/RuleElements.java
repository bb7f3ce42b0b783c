package io.aplomb.cluster.pcs.rule;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Converts rule syntax trees to CIB elements. Not thread-safe. */
public final class RuleElements {

    private final UnaryOperator<String> idAllocator;
    private final boolean hasIntegerType;

    /**
     * Creates a converter.
     *
     * @param idAllocator reserves and returns an unused id based on the proposed one
     * @param hasIntegerType whether the schema is 3.5 or later and so has the type {@code integer}
     */
    public RuleElements(UnaryOperator<String> idAllocator, boolean hasIntegerType) {
        this.idAllocator = idAllocator;
        this.hasIntegerType = hasIntegerType;
    }

    /**
     * Converts a rule.
     *
     * @param id the proposed id
     * @throws RuleSyntaxException if a date is invalid
     */
    public Element rule(RuleTerm term, String id) {
        String taken = idAllocator.apply(id);
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", taken);
        List<Element> children = new ArrayList<>();
        if (isBoolean(term)) {
            attributes.put("boolean-op", term.symbol());
        }
        conditions(term, taken, children);
        return new Element("rule", attributes, children, 0);
    }

    private static boolean isBoolean(RuleTerm term) {
        return term.is("and") || term.is("or");
    }

    /**
     * Adds a term's conditions. Those joined by the rule's own operator are flattened; others
     * become nested rules.
     */
    private void conditions(RuleTerm term, String ruleId, List<Element> children) {
        if (!isBoolean(term)) {
            children.add(condition(term, ruleId));
            return;
        }
        for (RuleTerm operand : term.operands()) {
            if (isBoolean(operand) && !operand.is(term.symbol())) {
                children.add(rule(operand, ruleId + "-rule").with("score", "0"));
            } else {
                conditions(operand, ruleId, children);
            }
        }
    }

    private Element condition(RuleTerm term, String ruleId) {
        if (term.is(RuleTerm.DATE_SPEC)) {
            return dateSpec(term, ruleId);
        }
        boolean date =
                term.operands().size() > 1
                        && List.of("gt", "lt", "in_range").contains(term.symbol())
                        && term.operands().get(0).text().equals("date")
                        && term.operands().get(1).isLiteral();
        return date ? date(term, ruleId) : expression(term, ruleId);
    }

    private Element dateSpec(RuleTerm term, String ruleId) {
        String id = idAllocator.apply(ruleId + "-expr");
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("id", idAllocator.apply(id + "-datespec"));
        parts.putAll(term.dateParts());
        return Element.of("date_expression", Map.of("id", id))
                .with("operation", "date_spec")
                .withChild(Element.of("date_spec", parts));
    }

    private Element date(RuleTerm term, String ruleId) {
        String from = term.operands().get(1).text();
        if (!RuleDates.isDate(from)) {
            throw new RuleSyntaxException("'" + from + "' is not an ISO 8601 date");
        }
        String id = idAllocator.apply(ruleId + "-expr");
        Element date =
                Element.of("date_expression", Map.of("id", id)).with("operation", term.symbol());
        if (!term.is("in_range")) {
            return date.with(term.is("gt") ? "start" : "end", from);
        }
        RuleTerm to = term.operands().get(2);
        Element range = date.with("start", from);
        if (!to.is(RuleTerm.DURATION)) {
            return range.with("end", to.text());
        }
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("id", idAllocator.apply(id + "-duration"));
        parts.putAll(to.dateParts());
        return range.withChild(Element.of("duration", parts));
    }

    private Element expression(RuleTerm term, String ruleId) {
        Element expression =
                Element.of("expression", Map.of("id", idAllocator.apply(ruleId + "-expr")))
                        .with("operation", term.symbol())
                        .with("attribute", term.operands().get(0).text());
        if (term.operands().size() < 2) {
            return expression;
        }
        RuleTerm value = term.operands().get(1);
        if (value.isLiteral()) {
            return expression.with("value", value.text());
        }
        boolean renamed = value.is("integer") && !hasIntegerType;
        return expression
                .with("type", renamed ? "number" : value.symbol())
                .with("value", value.operands().get(0).text());
    }
}
