package io.aplomb.progres.web;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The degrees that students can register for. */
enum Degree {
    MASTER,
    DOCTORAT;

    /** Returns the name used in URLs, forms and the database. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Degree> of(@Nullable String code) {
        for (Degree degree : values()) {
            if (degree.code().equals(code)) {
                return Optional.of(degree);
            }
        }
        return Optional.empty();
    }
}
