package io.aplomb.cluster.pcs.rule;

import java.util.List;
import java.util.Map;

/**
 * A node in the syntax tree of a location rule. Immutable.
 *
 * @param symbol the operator or type, or {@link #LITERAL}
 * @param text the text of a literal; otherwise empty
 * @param operands the operator's operands
 * @param dateParts the fields of a date specification or duration, in input order, such as {@code
 *     hours} to {@code 8-17}
 */
public record RuleTerm(
        String symbol, String text, List<RuleTerm> operands, Map<String, String> dateParts) {

    static final String LITERAL = "";
    static final String DATE_SPEC = "date-spec";
    static final String DURATION = "duration";

    public RuleTerm {
        operands = List.copyOf(operands);
    }

    static RuleTerm literal(String text) {
        return new RuleTerm(LITERAL, text, List.of(), Map.of());
    }

    static RuleTerm operator(String symbol, List<RuleTerm> operands) {
        return new RuleTerm(symbol, "", operands, Map.of());
    }

    static RuleTerm date(String symbol, Map<String, String> parts) {
        return new RuleTerm(symbol, "", List.of(), parts);
    }

    boolean isLiteral() {
        return symbol.equals(LITERAL);
    }

    boolean is(String wanted) {
        return symbol.equals(wanted);
    }

    /** Returns the text used for this term in messages. */
    String label() {
        return isLiteral() ? text : symbol;
    }
}
