package io.aplomb.balancer.haproxy.keyword;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.Word;

/** Diagnostics for keywords that are accepted without effect or refused. */
final class Findings {

    private Findings() {}

    static void report(Keyword keyword, Word word, Diagnostics diagnostics) {
        String name = "'" + keyword.name() + "'";
        switch (keyword.status()) {
            // The compiler reports the modern form of an obsolete line, including its arguments.
            case HONOURED, OBSOLETE -> {
                return;
            }
            case ACCEPTED ->
                    diagnostics.notice(
                            word.position(),
                            word.width(),
                            name + " has no effect: " + keyword.note());
            case REFUSED ->
                    diagnostics.error(
                            word.position(),
                            word.width(),
                            name + " is not supported",
                            keyword.note());
        }
    }
}
