package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Word;
import java.util.Collection;

/** Reporter for the diagnostics of checks that span whole sections. */
final class Findings {

    private final Diagnostics diagnostics;

    Findings(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void error(Word at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
    }

    void warning(Word at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    void advice(Word at, String message, String suggestion) {
        diagnostics.advice(at.position(), at.width(), message, suggestion);
    }

    void notice(Word at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    /** Reports an undefined name and suggests the closest known one. */
    void missing(Word at, String what, String name, Collection<String> known) {
        unknown(at, "no %s '%s'".formatted(what, name), name, known);
    }

    /** Like {@link #missing}, with a custom message. */
    void unknown(Word at, String message, String name, Collection<String> known) {
        Suggestions.nearest(name, known)
                .ifPresentOrElse(
                        near -> error(at, message, "did you mean '" + near + "'?"),
                        () -> diagnostics.error(at.position(), at.width(), message));
    }

    /** Returns the token that names a section, or its keyword if it has no name. */
    static Word nameOf(Section section) {
        Word name = section.nameWord();
        return name == null ? section.keyword() : name;
    }
}
