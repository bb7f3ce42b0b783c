package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.Collection;

/** Reporter for diagnostics about the tokens of an nginx configuration. */
record Findings(Diagnostics diagnostics) {

    /** Reports an error and returns the exception that the caller throws to abandon the directive. */
    Refusal refuse(Word at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
        return new Refusal();
    }

    /** Like {@link #refuse}, for an unknown name. */
    Refusal unknown(Word at, String what, String name, Collection<String> known) {
        return refuse(at, "unknown %s '%s'".formatted(what, name), Suggestions.advice(name, known));
    }

    void notice(Word at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    void warning(Word at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    /** Translation of one directive. */
    @FunctionalInterface
    interface Reading {
        void run() throws Refusal;
    }

    /** Translates one directive and catches its error, so that the remaining directives are still processed. */
    void each(Reading reading) {
        try {
            reading.run();
        } catch (Refusal refusal) {
            if (refusal.diagnostic() != null) {
                diagnostics.add(refusal.diagnostic());
            }
        }
    }
}
