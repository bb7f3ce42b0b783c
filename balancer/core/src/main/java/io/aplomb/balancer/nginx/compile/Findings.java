package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.Collection;

/** What is said about words of the configuration. */
record Findings(Diagnostics diagnostics) {

    /** Reports a mistake; to be thrown, which ends the directive it is in. */
    Refusal refuse(Word at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
        return new Refusal();
    }

    /** The same of a word that none of the known ones is. */
    Refusal unknown(Word at, String what, String name, Collection<String> known) {
        return refuse(at, "unknown %s '%s'".formatted(what, name), Suggestions.advice(name, known));
    }

    void notice(Word at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    void warning(Word at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    /** What reads one directive. */
    @FunctionalInterface
    interface Reading {
        void run() throws Refusal;
    }

    /** Reads one directive; what is wrong in it does not keep others from being read. */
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
