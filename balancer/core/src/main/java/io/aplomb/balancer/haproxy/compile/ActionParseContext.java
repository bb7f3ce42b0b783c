package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;

/**
 * Context of the action being parsed.
 *
 * @param argument the text in the action's parentheses, such as the variable of {@code
 *     set-var(txn.name)}; empty if there are none
 */
record ActionParseContext(ProxyDraft proxy, EvaluationStage point, String argument) {

    boolean onResponse() {
        return point == EvaluationStage.RESPONSE;
    }
}
