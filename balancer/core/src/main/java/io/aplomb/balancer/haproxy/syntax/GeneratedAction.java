package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogUse;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.base.config.InvalidLineException;

/** The action of a rule that was translated from nginx.conf and has no syntax in haproxy.cfg. */
@FunctionalInterface
public interface GeneratedAction {
    /** Creates the action. */
    SiteAction build(Formats formats) throws InvalidLineException;

    /** Compiler for the formats of an action. */
    @FunctionalInterface
    interface Formats {
        /** Compiles a format, and reports errors at the rule. */
        LogFormat compile(String text, LogUse use, EvaluationStage stage)
                throws InvalidLineException;

        /** Compiles a format that reads the request and encodes nothing. */
        default LogFormat data(String text) throws InvalidLineException {
            return compile(text, LogUse.DATA, EvaluationStage.REQUEST);
        }

        /** Compiles a format that reads the request and encodes control characters. */
        default LogFormat message(String text) throws InvalidLineException {
            return compile(text, LogUse.MESSAGE, EvaluationStage.REQUEST);
        }
    }
}
