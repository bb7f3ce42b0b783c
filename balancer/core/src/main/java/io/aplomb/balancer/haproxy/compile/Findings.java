package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import java.util.Collection;

/** Reporter for the diagnostics of checks that span whole sections. */
final class Findings {

    private final Diagnostics diagnostics;

    Findings(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void error(ConfigToken at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
    }

    void warning(ConfigToken at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    void advice(ConfigToken at, String message, String suggestion) {
        diagnostics.advice(at.position(), at.width(), message, suggestion);
    }

    void notice(ConfigToken at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    /** Reports an undefined name and suggests the closest known one. */
    void missing(ConfigToken at, String kind, String name, Collection<String> known) {
        unknown(at, "no %s '%s'".formatted(kind, name), name, known);
    }

    /** Like {@link #missing}, with a custom message. */
    void unknown(ConfigToken at, String message, String name, Collection<String> known) {
        Suggestions.nearest(name, known)
                .ifPresentOrElse(
                        suggestion -> error(at, message, "did you mean '" + suggestion + "'?"),
                        () -> diagnostics.error(at.position(), at.width(), message));
    }

    /** Returns the token that names a section, or its keyword if it has no name. */
    static ConfigToken nameOf(Section section) {
        ConfigToken name = section.nameToken();
        return name == null ? section.keyword() : name;
    }
}
